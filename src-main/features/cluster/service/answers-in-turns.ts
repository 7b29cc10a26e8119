import { nextTurn } from '#basics/node/wait/turns.ts';
import type { MonitorSource } from '#broker/cluster/monitor/index.ts';

/** A shorter response is parsed in about a millisecond. */
const LARGE_CHARACTERS = 50_000;

/**
 * Delivers each large response of a monitor port in its own turn of the event loop. The nodes are polled together, so
 * the host would otherwise parse the responses of all of them without serving a request in between.
 */
export function answersInTurns(source: MonitorSource): MonitorSource {
  return {
    async get(path, timeoutMs) {
      const answer = await source.get(path, timeoutMs);
      if (answer.body.length > LARGE_CHARACTERS) await nextTurn();
      return answer;
    },
    close: () => source.close(),
  };
}
