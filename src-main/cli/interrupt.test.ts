import { expect, test, vi } from 'vitest';
import { Interrupt } from './cli.ts';

test('a signal that arrives twice lets the command clean up, and a later one exits', async () => {
  const exit = vi.fn<() => void>();
  const interrupt = new Interrupt(exit);
  const requested = interrupt.requested();

  interrupt.signalled(0);
  interrupt.signalled(5);
  await requested;
  expect(exit).not.toHaveBeenCalled();

  interrupt.signalled(1_000);
  expect(exit).toHaveBeenCalledOnce();
});
