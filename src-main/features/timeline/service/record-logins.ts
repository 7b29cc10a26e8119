import { formatRefusedClient, type RefusedLogin } from '#features/access/model/callout.ts';
import { storedReason } from '#features/access/model/refusal-reason.ts';
import type { Recorder } from './recorder.ts';

/**
 * The maximum number of refused logins whose timeline event is remembered, so that a repeated refusal can update that
 * event. The auth callout service counts repeats for fewer logins than this.
 */
const MAX_REMEMBERED = 200;

/** Returns a function that adds refused logins to the timeline. A repeat changes the count of the first event. */
export function recordRefusedLogins(recorder: Recorder): (refused: RefusedLogin) => void {
  const eventIds = new Map<number, number>();
  return (refused) => {
    const { id, at, count, node, user, client, cause } = refused;
    const title = user === null ? 'Login refused' : `Login of ${user} refused`;
    const facts = { user, client, cause, count };
    const eventId = eventIds.get(id);
    if (eventId !== undefined) {
      recorder.change(eventId, { title: `${title}, ${count} times`, endedAt: at, facts });
      return;
    }
    const text = `${node} refused ${formatRefusedClient(refused)}. ${storedReason(refused)}`;
    const event = recorder.add({
      lane: 'advisories',
      kind: 'login.refused',
      at,
      title,
      text,
      severity: 'late',
      node,
      facts,
    });
    eventIds.set(id, event.id);
    eventIds.delete(id - MAX_REMEMBERED);
  };
}
