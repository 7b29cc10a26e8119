import { expect, test } from 'vitest';
import { Ends } from './node-20.ts';

async function endsOf(
  stack: Pick<AsyncDisposableStack, 'use' | 'adopt' | 'defer' | 'disposeAsync'>,
): Promise<unknown[]> {
  const told: unknown[] = [];
  stack.use({ [Symbol.dispose]: () => void told.push('sync') });
  stack.use(null);
  stack.use({ [Symbol.asyncDispose]: () => Promise.resolve().then(() => void told.push('async')) });
  stack.defer(() => Promise.reject(new Error('failed')));
  told.push(stack.adopt('value', (value) => void told.push(`end of ${value}`)));
  await stack.disposeAsync().catch((error: unknown) => told.push(String(error)));
  await stack.disposeAsync();
  return told;
}

test('ends things as the AsyncDisposableStack of Node 24 does', async () => {
  expect(await endsOf(new Ends())).toEqual(await endsOf(new AsyncDisposableStack()));
});
