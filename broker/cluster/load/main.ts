/**
 * The entry point of the load process, which runs one load and then exits. It is a separate process, so that a busy
 * window or host does not change the rate or the measured latencies.
 *
 *     host ──fork, IPC──> load process ──official NATS client──> client links
 */
import { serveParent } from '#basics/node/forked/serve-parent.ts';
import { LoadRun } from './load-run.ts';
import { ToLoad, type FromLoad } from './protocol.ts';

let run: Promise<LoadRun> | null = null;

serveParent('The load process', (message) => take(ToLoad.parse(message)));

async function take(message: ToLoad): Promise<void> {
  if (message.t === 'start') run ??= LoadRun.start({ ...message, report: (report) => void send(report) });
  const current = await run;
  switch (message.t) {
    case 'start':
      return;
    case 'pause':
      return current?.pause();
    case 'resume':
      return current?.resume();
    case 'acks':
      return current ? send({ t: 'acks', acks: current.log.acks }) : undefined;
    case 'stop': {
      if (current) await send({ t: 'ended', figures: await current.stop(), acks: current.log.acks, failure: null });
      return process.exit(0);
    }
  }
}

/**
 * Sends a message to the parent. Never rejects: when the channel closes, the `disconnect` event makes the process exit.
 */
function send(message: FromLoad): Promise<void> {
  return new Promise((resolve) => {
    if (!process.connected) return resolve();
    process.send?.(message, undefined, undefined, () => resolve());
  });
}
