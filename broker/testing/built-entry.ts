import { fileURLToPath } from 'node:url';

/**
 * A file of the build, such as `broker-host`. A process needs half the time to start from it as from its sources, and tests
 * start hundreds. Whatever runs them builds first: `scripts/test/built.ts`.
 */
export function builtEntry(name: string): string {
  return fileURLToPath(new URL(`../../out/main/${name}.js`, import.meta.url));
}
