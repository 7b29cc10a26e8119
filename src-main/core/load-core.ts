import { nextTurn } from '#basics/node/wait/turns.ts';

/** The large parts of the core, each after the parts that it imports. */
const PARTS = [
  () => import('#broker/index.ts'),
  () => import('#features/contracts.ts'),
  () => import('./open-platform.ts'),
  () => import('./open-lab.ts'),
  () => import('./open-servers.ts'),
  () => import('./open-lab-tools.ts'),
  () => import('#features/services.ts'),
];

/**
 * Imports the core part by part, and answers HTTP requests in between. A single import blocks the event loop until all
 * is loaded. The browser would get its page only then, and render it just when the servers need the processor.
 */
export async function loadCore(parts: readonly (() => Promise<unknown>)[] = PARTS): Promise<void> {
  for (const load of parts) {
    await load();
    // The rest of this turn, one turn to accept a connection, and one to read its request.
    for (let turn = 0; turn < 3; turn++) await nextTurn();
  }
}
