import type { Command } from 'commander';
import { JetlabError } from '#basics/errors/errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion } from '#cli/confirm-loss.ts';
import { valueOf, withAnyLab } from '#cli/lab.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';
import { pidOf } from './format-node.ts';
import { isAlive } from './processes.ts';

/** How long to wait for the processes to exit. Servers first get a graceful stop, then the broker host kills them. */
const GONE_MS = 30_000;
const POLL_MS = 50;

export function downCommand(command: Command, cli: () => Cli): void {
  command.option(
    '--confirm <word>',
    'write stop, so that a terminal does not ask before streams in memory are emptied',
  );
  command.action(async ({ confirm }: { confirm?: string }) => {
    // A host that cannot answer this must still be able to end.
    const loss = await withAnyLab(cli(), ({ host }) => host.call('lab.memoryLoss', { stops: 'all' }).catch(() => null));
    if (loss !== null)
      await confirmDeletion(cli(), { name: 'stop', effect: `This stops the lab, which ${loss}.` }, confirm);
    const gone = await shutDown(cli());
    cli().out.answer({ ended: gone }, () => {
      const named = gone.map(({ what, pid }) => `${what} (pid ${pid})`).join(', ');
      return `The lab has stopped. These processes have ended: ${named}.`;
    });
  });
}

/** Stops the running lab, and returns the processes that have exited. */
export async function shutDown(cli: Cli): Promise<Named[]> {
  const gone = await withAnyLab(cli, async (lab) => {
    const { nodes } = await valueOf(lab, 'lab.snapshot', null);
    const host = readRunFile(workspaceFiles(cli.workspaceDir).runFile)?.pid;
    const servers = nodes.flatMap(({ name, state }) => ({ what: name, pid: pidOf(state) }));
    const all = [...servers, { what: 'the host', pid: host ?? null }].filter(hasPid);
    // Treat a lost connection as success, because the host may exit before its response arrives.
    await Promise.race([lab.host.call('lab.shutdown', null), lab.lost]).catch((error: unknown) => {
      if (!(error instanceof JetlabError) || error.code !== 'host-disconnected') throw error;
    });
    return all;
  });
  await untilGone(gone);
  return gone;
}

interface Named {
  what: string;
  pid: number;
}

function hasPid(process: { what: string; pid: number | null }): process is Named {
  return process.pid !== null;
}

async function untilGone(processes: readonly Named[]): Promise<void> {
  const alive = () => processes.filter(({ pid }) => isAlive(pid));
  const left = await pollUntil(alive, (all) => all.length === 0, { timeoutMs: GONE_MS, everyMs: POLL_MS });
  if (left.length === 0) return;
  const lastSeen = left.map(({ what, pid }) => `${what} (pid ${pid}) is still running`).join(', ');
  throw labError('not-ready-in-time', { what: 'Stopping the lab', seconds: GONE_MS / 1_000, lastSeen });
}
