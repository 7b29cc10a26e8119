import { join } from 'node:path';
import { build, type Plugin } from 'vite';

/** The entries that start a whole host, and so load nearly all of the main build. */
const HOSTS = ['desktop-host', 'web'];

/**
 * Bundles the built entries of the desktop and web hosts a second time, without the other entries. The main build is
 * split into hundreds of small chunks, so that each CLI command loads only what it needs. A host needs most of them,
 * and starts sooner from a few large files. scripts/README.md says how much time this saves.
 *
 * `sideEffects` in package.json names the built chunks, or this build would drop those that export nothing.
 */
export const bundleHosts: Plugin = {
  name: 'jetlab:bundle-hosts',
  async writeBundle({ dir = '' }) {
    await build({
      configFile: false,
      logLevel: 'warn',
      build: {
        ssr: true,
        outDir: dir,
        emptyOutDir: false,
        target: 'esnext',
        rolldownOptions: {
          input: Object.fromEntries(HOSTS.map((name) => [name, join(dir, `${name}.js`)])),
          external: (id) => /^(#|@|electron$)/.test(id),
          output: { entryFileNames: '[name].js', chunkFileNames: 'chunks/[name]-[hash].mjs', comments: false },
        },
      },
    });
  },
};
