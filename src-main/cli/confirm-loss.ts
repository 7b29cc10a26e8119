import { commandError } from '#basics/errors/command-errors.ts';
import type { InputOf } from '#features/contracts.ts';
import type { Cli } from './cli.ts';
import { terminalLine } from './format/style.ts';
import type { Lab } from './lab.ts';

const NO_UNDO = 'You cannot undo this.';

/** The data that a command deletes permanently. */
interface Loss {
  /** The name of what is deleted. The user must pass this name as the value of `--confirm`. */
  name: string;
  /** A sentence that says what is deleted. */
  effect: string;
}

/** The option `--confirm` of a command that calls `confirmDeletion`. */
export function confirmOption(what: string): [flags: string, description: string] {
  return ['--confirm <name>', `repeat the name of the ${what}, so that a terminal does not ask`];
}

/** The option `--confirm` of a command that calls `requireLossConfirmed`. */
export function lossOption(what: string): [flags: string, description: string] {
  return ['--confirm <name>', `repeat the name of the ${what}, to go on although stored data would be lost`];
}

/**
 * Refuses a loss that is not the purpose of the command, until the user has given `--confirm`.
 *
 * @throws JetlabError `loss-unconfirmed`, `confirmation-mismatch`
 */
export function requireLossConfirmed({ out }: Cli, { name, effect }: Loss, confirm: string | undefined): void {
  if (confirm === undefined) throw commandError('loss-unconfirmed', { effect, expected: name });
  if (confirm !== name) throw commandError('confirmation-mismatch', { expected: name });
  out.remark(effect);
}

/**
 * Asks an interactive user before a command deletes what it names, if that cannot be undone. A script has asked for
 * the deletion by the command, so it only gets a note.
 *
 * @param confirm the value of `--confirm`, which replaces the question
 * @throws JetlabError `confirmation-mismatch`; `not-allowed` if the answer is not yes
 */
export async function confirmDeletion(cli: Cli, { name, effect }: Loss, confirm: string | undefined): Promise<void> {
  if (confirm === name) return;
  if (confirm !== undefined) throw commandError('confirmation-mismatch', { expected: name });
  await confirmEffects(cli, [effect, NO_UNDO]);
}

/**
 * Call this before deleting or purging a stream. It names the copies that this breaks, and the reason if Jetlab cannot
 * take a snapshot for an undo. It then asks an interactive user to confirm once more.
 */
export async function confirmStreamLoss(lab: Lab, cli: Cli, loss: InputOf<'stream.losses'>): Promise<void> {
  // Errors are ignored here, because the deletion itself reports what is wrong with the stream.
  const losses = await lab.host.call('stream.losses', loss).catch(() => null);
  if (losses === null) return;
  const { undo, messages, copies } = losses;
  const isFinal = undo.can === 'no-undo' && messages !== 0;
  await confirmEffects(cli, [...copies, ...(isFinal ? [undo.reason, NO_UNDO] : [])]);
}

/** Names effects before they happen, and asks an interactive user. @throws JetlabError `not-allowed` */
export async function confirmEffects(cli: Cli, effects: readonly string[]): Promise<void> {
  if (effects.length === 0) return;
  if (!isInteractive(cli)) return cli.out.remark(effects.join(' '));
  if (await askYes(cli, `${effects.join(' ')} Continue?`)) return;
  throw commandError('not-allowed', { reason: 'you did not answer yes', wayOut: 'Nothing was changed.' });
}

/**
 * Asks a yes-or-no question, and returns whether the user answered yes. Returns false without asking if there is no
 * interactive terminal.
 */
export async function askYes(cli: Cli, question: string): Promise<boolean> {
  return isInteractive(cli) && /^y(?:es)?$/i.test((await readAnswer(`${question} [y/N] `)).trim());
}

function isInteractive({ out }: Cli): boolean {
  return process.stdin.isTTY && process.stderr.isTTY && !out.isJson;
}

/**
 * Prints a question and reads one line. The terminal itself handles line editing and Ctrl C. Ctrl D gives an empty
 * answer.
 */
async function readAnswer(question: string): Promise<string> {
  // Imported lazily, because commands that must start quickly load this file too.
  const { createInterface } = await import('node:readline');
  const lines = createInterface({ input: process.stdin, terminal: false });
  process.stderr.write(terminalLine(question));
  try {
    return await new Promise((resolve) => lines.once('line', resolve).once('close', () => resolve('')));
  } finally {
    lines.close();
  }
}
