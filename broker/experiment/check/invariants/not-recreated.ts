import { holds, Offenders, unknown, type Invariant } from '../invariant.ts';

/**
 * Creation times that differ by less than this count as equal. After an upgrade from nats-server 2.10, each server
 * reports the creation time from its own files, which is some milliseconds later than the time reported before the
 * upgrade.
 */
const SAME_MS = 1_000;

/**
 * Checks that the creation times of the stream and its consumers did not change. A stream or consumer that was deleted
 * and created again can look complete, and only its creation time gives it away.
 */
export const notRecreated: Invariant = {
  id: 'not-recreated',
  title: 'Nobody created the stream or its consumers again',
  kind: 'safety',
  check({ history }) {
    if (history.created.length === 0) return unknown('Jetlab could not read the time of creation.');
    const first = new Map<string | null, string>();
    const reported = new Set<string>();
    const recreated = new Offenders();
    let differs = false;
    for (const { consumer, created } of history.created) {
      const before = first.get(consumer);
      if (before === undefined) first.set(consumer, created);
      else if (Math.abs(Date.parse(created) - Date.parse(before)) < SAME_MS) differs ||= before !== created;
      else if (!reported.has(`${consumer} ${created}`)) {
        reported.add(`${consumer} ${created}`);
        const name = consumer === null ? `stream ${history.stream.name}` : `consumer ${consumer}`;
        recreated.add(() => `${name}, created ${before}, was created again ${created}`);
      }
    }
    return recreated.result(
      () => 'Somebody created the stream or a consumer again during the run.',
      () =>
        holds(
          `Jetlab read the time of creation ${history.created.length} times. It never changed${differs ? ' by more than a second' : ''}.`,
        ),
    );
  },
};
