import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmDeletion, confirmEffects, confirmOption } from '#cli/confirm-loss.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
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
        const name = (await valueOf(lab, 'snapshot.list', null)).snapshots.find((one) => one.id === id)?.stream;
        // The undo itself reports what is wrong with the snapshot.
        if (name !== undefined) await confirmUndo(lab, cli(), { id, name }, options);
        const undone = await lab.host
          .call('snapshot.undo', { id, as: null, replace: options.replace === true })
          .catch((error: unknown) => {
            if (!isJetlabError(error, 'stream-exists')) throw error;
            const help = `To put the snapshot in its place, run \`jetlab undo ${id} --replace\`.`;
            throw JetlabError.fromData({ ...toErrorData(error, 'undo'), help });
          });
        cli().out.answer(undone, () => [
          `Restored ${undone.stream} with ${formatCountOf(undone.messages, 'message')}.`,
          ...(undone.mayExpire ? [EXPIRE_AT_ONCE] : []),
          ...describeRepeats(undone.repeats),
        ]);
      }),
    );
}

async function confirmUndo(
  { host }: Lab,
  cli: Cli,
  { id, name }: { id: string; name: string },
  { replace, confirm }: { replace?: boolean; confirm?: string },
): Promise<void> {
  const now = await host.call('stream.get', { name }).catch(() => null);
  // The undo refuses that.
  if (now !== null && !replace) return;
  const copies = await host.call('stream.brokenCopies', { from: { snapshot: id }, name: null }).catch(() => []);
  if (now === null || now.state.messages === 0) return confirmEffects(cli, copies);
  const { undo } = await host.call('stream.losses', { name, what: { kind: 'remove' } });
  const replaced = `${name} has ${formatCountOf(now.state.messages, 'message')}. This deletes those that came after the snapshot.`;
  if (undo.can === 'no-undo') return confirmDeletion(cli, { name, effect: [...copies, replaced].join(' ') }, confirm);
  if (confirm !== undefined && confirm !== name) throw commandError('confirmation-mismatch', { expected: name });
  const effects = [...copies, replaced, 'Jetlab takes a snapshot of them first.'];
  if (confirm === undefined) await confirmEffects(cli, effects);
  else if (copies.length > 0) cli.out.remark(copies);
}
