import type { Socket } from 'node:net';
import { CANCEL_BY_INPUT } from '#platform/workspace/cancel-by-input.ts';
import type { Interrupt } from './cli.ts';

/**
 * Treats the end of standard input like Ctrl C, if the parent process has set the variable `CANCEL_BY_INPUT`.
 *
 * @public for optional features
 */
export function cancelAtEndOfInput(interrupt: Interrupt): void {
  if (process.env[CANCEL_BY_INPUT] !== '1') return;
  // Child processes must not inherit the variable, because they have a different standard input.
  delete process.env[CANCEL_BY_INPUT];
  (process.stdin as Socket)
    .once('end', () => interrupt.signalled())
    .resume()
    .unref();
}
