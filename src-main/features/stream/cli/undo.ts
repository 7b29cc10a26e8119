import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion, confirmEffects, confirmOption } from '#cli/confirm-loss.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { formatBytes } from '#domain/text/bytes.ts';
import { formatCountOf } from '#domain/text/count.ts';
import { describeRepeats, EXPIRE_AT_ONCE } from '../model/restored.ts';

export function undoCommand(command: Command, cli: () => Cli): void {
  command
    .option('--replace', 'replace the stream that has this name now')
    .option(...confirmOption('stream that --replace deletes'))
    .action((id: string | undefined, options: { replace?: boolean; confirm?: string }) =>
      withLab(cli(), async (lab) => {
        if (id === undefined) {
          const { snapshots } = await valueOf(lab, 'snapshot.list', null);
          cli().out.answer(snapshots, () =>
            snapshots.length === 0
              ? 'No snapshots.'
              : snapshots.map(
                  (snapshot) =>
                    `${snapshot.id}  ${snapshot.stream} ${snapshot.before}, ${formatCountOf(snapshot.messages, 'message')}, ${formatBytes(snapshot.bytes)}`,
                ),
          );
          return;
        }
        // The undo itself reports what is wrong with the snapshot.
        const copies = await lab.host
          .call('stream.brokenCopies', { from: { snapshot: id }, name: null })
          .catch(() => []);
        await confirmEffects(cli(), copies);
        if (options.replace) await confirmReplacement(lab, cli(), id, options.confirm);
        const undone = await lab.host.call('snapshot.undo', { id, as: null, replace: options.replace === true });
        cli().out.answer(undone, () => [
          `Restored ${undone.stream} with ${formatCountOf(undone.messages, 'message')}.`,
          ...(undone.mayExpire ? [EXPIRE_AT_ONCE] : []),
          ...describeRepeats(undone.repeats),
        ]);
      }),
    );
}

async function confirmReplacement(lab: Lab, cli: Cli, id: string, confirm: string | undefined): Promise<void> {
  const name = (await valueOf(lab, 'snapshot.list', null)).snapshots.find((snapshot) => snapshot.id === id)?.stream;
  if (name === undefined) return;
  const now = await lab.host.call('stream.get', { name }).catch(() => null);
  if (now === null || now.state.messages === 0) return;
  const effect = `${name} has ${formatCountOf(now.state.messages, 'message')}. This deletes those that came after the snapshot.`;
  await confirmDeletion(cli, { name, effect }, confirm);
}
