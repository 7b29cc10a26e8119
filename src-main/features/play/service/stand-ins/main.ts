import { sendToParent, serveParent } from '#basics/node/forked/serve-parent.ts';
import { Player } from './player.ts';
import type { FromStandIns, ToStandIns } from './protocol.ts';

/*
 * The entry point of the process that runs Play's stand-ins. The process is separate from the host, so that a host that
 * is busy serving a window does not distort the measurements.
 */

const send = (message: FromStandIns): void => sendToParent(message);
const player = new Player(send);
let last: Promise<unknown> = Promise.resolve();

serveParent('The process of the stand-ins', async (message) => {
  const { id, name, input } = message as ToStandIns;
  const work = (): Promise<unknown> => player[name](input as never);
  const answer = last.then(work);
  last = answer.catch(() => undefined);
  await answer.then(
    (value) => send({ type: 'answer', id, value }),
    (error: unknown) => send({ type: 'refusal', id, reason: error instanceof Error ? error.message : String(error) }),
  );
});
