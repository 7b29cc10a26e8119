import { registerHooks } from 'node:module';

/**
 * Loaded before the built main process (`--import`). Resolves the import of `electron` to the file next to this one.
 */
const standIn = new URL('./electron.ts', import.meta.url).href;

registerHooks({
  resolve(specifier, context, next) {
    return specifier === 'electron' ? { url: standIn, shortCircuit: true } : next(specifier, context);
  },
});
