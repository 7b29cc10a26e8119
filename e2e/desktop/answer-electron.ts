import { registerHooks } from 'node:module';

/**
 * Node loads this file before the built main process (`--import`). It redirects imports of `electron` to the fake
 * module in ./electron.ts.
 */
const standIn = new URL('./electron.ts', import.meta.url).href;

registerHooks({
  resolve(specifier, context, next) {
    return specifier === 'electron' ? { url: standIn, shortCircuit: true } : next(specifier, context);
  },
});
