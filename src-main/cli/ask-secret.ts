import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { Cli, Interrupt } from './cli.ts';

/**
 * Calls `connect`. If that fails because Jetlab lacks the connection's password or token, asks for it in the terminal
 * and tries again.
 *
 * @throws JetlabError `secret-needed` if there is no terminal
 */
export async function withSecret<T>(
  cli: Cli,
  connect: () => Promise<T>,
  give: (secret: string) => Promise<unknown>,
): Promise<T> {
  try {
    return await connect();
  } catch (error) {
    if (!isJetlabError(error, 'secret-needed') || !process.stdin.isTTY || !process.stderr.isTTY) throw error;
    const { secret: what, connection } = error.details;
    const secret = await readSecret(`The ${what} of ${connection}: `, cli.interrupt);
    if (secret === '') throw error;
    await give(secret);
    return await connect();
  }
}

/** Reads a line from the terminal without echoing it. Returns an empty string if the user presses Ctrl D. */
export async function readSecret(question: string, interrupt: Interrupt): Promise<string> {
  const nowhere = new Writable({ write: (_text, _encoding, done) => done() });
  const terminal = createInterface({ input: process.stdin, output: nowhere, terminal: true, historySize: 0 });
  process.stderr.write(question);
  try {
    return await new Promise((resolve) => {
      terminal.question('', resolve);
      terminal.once('close', () => resolve(''));
      // In raw mode the terminal sends no SIGINT to the process, so Ctrl C is passed on from here.
      terminal.once('SIGINT', () => interrupt.signalled());
    });
  } finally {
    terminal.close();
    process.stderr.write('\n');
  }
}
