import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ACCESS_FOLDER } from '#broker/cluster/config/index.ts';
import type { LoadServer } from '#broker/cluster/load/index.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { DesignSource } from '#features/design/model/design.ts';
import type { Design } from '#features/design/model/document.ts';
import type { DesignReader } from '#features/design/service/design-reader.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { endWithCaller, serve, type Served } from '#platform/rpc/serve.ts';
import { play } from '../contract.ts';
import { playError } from '../model/errors.ts';
import { requirePlayable } from '../model/require-playable.ts';
import type { PlayStatus } from '../model/status.ts';
import { PlayAccount } from './play-account.ts';
import { PlayRun, type PlayRunOptions } from './play-run.ts';

const CLEAN_UP_EVERY_MS = 1_000;
/**
 * When the lab stops, the longest wait for Play's account to be removed. Anything left is removed at the next start.
 */
const LAB_STOP_TIMEOUT_MS = 2_000;

interface PlayOptions {
  lab: LabService;
  reader: DesignReader;
  /** The lab's folder in the workspace. */
  labDir: string;
  /** The entry file of the stand-ins' process. */
  entry: string;
  clientLinks(): LoadServer[];
  readTrace: PlayRunOptions['readTrace'];
  onStatus: (status: PlayStatus) => void;
}

/**
 * Serves the commands of Play, which runs one design at a time on the lab. Also removes the account and streams that an
 * earlier run has left in the lab.
 */
export function servePlay({
  lab,
  reader,
  labDir,
  entry,
  clientLinks,
  readTrace,
  onStatus,
}: PlayOptions): Served<typeof play> {
  const account = new PlayAccount(lab, join(labDir, ACCESS_FOLDER));
  const status = new Cell<PlayStatus | null>(null);
  let run: PlayRun | null = null;
  let last: Promise<unknown> = Promise.resolve();
  let cleanUpTimer: NodeJS.Timeout | undefined;
  let updates = 0;

  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const result = last.then(work);
    last = result.catch(() => undefined);
    return result;
  };
  const playing = (): PlayRun => {
    if (run?.state !== 'playing') throw playError('play-not-running', {});
    return run;
  };
  const isIdle = (): boolean => run === null || run.state === 'ended';
  /**
   * Removes Play's account, and retries until it is gone. The removal needs all cluster nodes, so the retries may
   * continue until the user starts a stopped node.
   */
  const cleanUp = (): void => {
    clearTimeout(cleanUpTimer);
    if (!account.exists || !isIdle()) return;
    cleanUpTimer = setTimeout(() => {
      const canRemove = lab.status.intent === 'running' && account.canRemove;
      void inTurn(async () => canRemove && isIdle() && account.remove()).then(cleanUp);
    }, CLEAN_UP_EVERY_MS).unref();
  };
  const stop = (which: PlayRun | null, how: 'close' | 'abort'): Promise<void> =>
    inTurn(async () => which?.stop(how)).finally(cleanUp);

  const abort = (): Promise<void> => {
    run?.abort(playError('play-refused', { reason: 'The cluster was stopped.', help: 'Start it, and play again.' }));
    return stop(run, 'abort');
  };

  lab.onRun(() => {
    // Also abort when the lab fails, because `beforeStop` is not called then.
    lab.run.over.signal.addEventListener('abort', () => void abort(), { once: true });
    cleanUp();
  });
  lab.beforeStop(async () => {
    if (!isIdle()) await Promise.race([abort(), delay(LAB_STOP_TIMEOUT_MS, null, { ref: false })]);
  });

  return serve(play, {
    'play.start': ({ source, designId }, caller) =>
      inTurn(async () => {
        const design = await readPlayable(reader, source);
        const links = clientLinks().filter(({ node }) => lab.status.sites[0]?.nodes.includes(node));
        if (run !== null && !isIdle()) throw playError('play-running', { name: run.status.designName });
        requireReady(lab);
        const started: PlayRun = new PlayRun(design, 'id' in source ? source.id : (designId ?? null), {
          lab,
          account,
          entry,
          links,
          readTrace,
          report: (value, urgency) => {
            status.set(value, urgency);
            onStatus(value);
          },
          onFailure: () => void stop(started, 'close'),
        });
        run = started;
        await started.start().finally(cleanUp);
        endWithCaller(caller, () => {
          started.skipBalance();
          return stop(started, 'abort');
        });
      }),
    'play.update': ({ source }) => {
      const number = (updates += 1);
      // If several edits are queued, apply only the newest.
      return inTurn(async () =>
        number === updates ? playing().update(() => readPlayable(reader, source)) : undefined,
      );
    },
    // Read `run` only when this command's turn comes, because a `play.start` may be queued before it.
    'play.stop': () =>
      inTurn(async () => {
        await run?.stop('close');
        return run?.status ?? null;
      }).finally(cleanUp),
    'play.setService': ({ name, patch }) => inTurn(() => playing().setService(name, patch)),
    'play.sendOne': async ({ subject, concrete = null, payload = null }) => {
      await last;
      return playing().sendOne({ subject, concrete, payload });
    },
    'play.status': () => status,
  });
}

async function readPlayable(reader: DesignReader, source: DesignSource): Promise<Design> {
  const { design, problems } = await reader.parse('id' in source ? reader.files.read(source.id).text : source.text);
  // The text is not a design, so let `reader.read` throw the matching error.
  if (design === null) return reader.read(source);
  requirePlayable(design.name, problems);
  return design;
}

/**
 * Throws unless the lab can play a design. A paused node would miss the new account, and a lab that is starting has no
 * JetStream yet.
 */
function requireReady({ status }: LabService): void {
  const paused = status.allNodes.find((node) => status.state(node).at === 'paused');
  if (paused !== undefined) {
    throw playError('play-refused', { reason: `${paused} is paused.`, help: 'Resume it, and play again.' });
  }
  if (status.intent !== 'running') {
    throw playError('play-refused', {
      reason: 'The cluster is not ready.',
      help: 'Wait until it runs, and play again.',
    });
  }
  const nodes = status.sites[0]?.nodes ?? [];
  if (!nodes.some((node) => 'pid' in status.state(node))) {
    const reason = `${nodes.join(', ')} ${nodes.length === 1 ? 'is' : 'are'} not running.`;
    throw playError('play-refused', { reason, help: 'Start the nodes that are down, and play again.' });
  }
}
