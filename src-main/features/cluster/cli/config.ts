import type { Command } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';
import { fileTooLarge, type FileLimit } from '#basics/text/file-limit.ts';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, restarting } from '#cli/confirm-stop.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { readTextFile } from '#cli/text-file.ts';
import { nodeOf } from './node-of.ts';

/**
 * The size limit for a file with the user's extra server configuration. It equals the 100,000 characters that
 * `lab.writeOwnConfig` accepts.
 */
const OWN_LINES: FileLimit = {
  maxBytes: 100_000,
  bytesPerCharacter: 3,
  advice: 'Give only the lines that you add to the configuration of the servers.',
};

export function configCommand(config: Command, cli: () => Cli): void {
  explainArguments(config, 'new lines in the language of nats-server; - reads the standard input')
    .option('--node <node>', 'show the whole configuration of this node, without its secrets')
    .option(...CONFIRM_STOP)
    .action(
      (file: string | undefined, { node: word, confirm }: { node?: string; confirm?: string }, command: Command) => {
        if (file !== undefined && word !== undefined) {
          command.error('error: your lines are for every node, so --node cannot be used with a file', {
            code: 'commander.conflictingOption',
          });
        }
        const text = file === undefined ? null : readLines(file);
        return withLab(cli(), async (lab) => {
          if (word !== undefined) {
            const whole = await lab.host.call('node.config', { node: await nodeOf(lab, word) });
            cli().out.document(whole, whole.text);
            return;
          }
          if (text === null) {
            const own = await valueOf(lab, 'lab.ownConfig', null);
            cli().out.document({ text: own }, own.trimEnd() || 'You have added nothing.');
            return;
          }
          const done = await restarting(cli(), confirm, (acceptsLoss) =>
            lab.host.call('lab.writeOwnConfig', { text, acceptsLoss }),
          );
          const words = {
            reloaded: 'All nodes use it now.',
            restarted: 'All nodes were restarted, and use it now.',
          };
          cli().out.answer(done, (style) => [
            words[done.how],
            ...(done.exposed === null ? [] : [style.late(done.exposed)]),
          ]);
        }).catch(async (error: unknown) => {
          if (text === null || !isJetlabError(error, 'lab-not-running')) throw error;
          await (await import('./write-stopped-config.ts')).writeStoppedConfig(cli(), text);
          const saved = 'No lab is running. The lines are saved, and nats-server checks them at the next start.';
          cli().out.answer({ how: 'saved', exposed: null }, () => saved);
        });
      },
    );
}

/** @throws JetlabError `file-too-large`, and like `readTextFile` */
function readLines(file: string): string {
  const text = readTextFile(file, OWN_LINES);
  if (text.length <= OWN_LINES.maxBytes) return text;
  throw fileTooLarge(file === '-' ? 'The standard input' : file, Buffer.byteLength(text), OWN_LINES);
}
