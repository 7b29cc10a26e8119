import { cpSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'electron-vite';
import type { Plugin, Rolldown } from 'vite';
import { inlineContractNames } from './scripts/inline-contract-names.ts';
import { recordBuild, withImports } from './scripts/launch/build-record.ts';
import { bundleHosts } from './scripts/launch/bundle-hosts.ts';
import { buildManual } from './scripts/manual/build-manual.ts';

const WITHOUT_DOM = 'decode-named-character-reference';

/**
 * Keeps asset paths absolute. electron-vite makes them relative, for pages that are opened as files, but then a reload
 * of a nested screen would look for `/streams/assets/…`.
 */
const pagesAtRoot = { name: 'jetlab:pages-at-root', config: () => ({ base: '/' }) };

/** Writes the type declarations of `jetlab/cluster` next to its built file. */
const clusterTypes = {
  name: 'jetlab:cluster-types',
  generateBundle(this: { emitFile(file: { type: 'asset'; fileName: string; source: string }): void }) {
    this.emitFile({ type: 'asset', fileName: 'cluster.d.ts', source: readFileSync('broker/embed/api.d.ts', 'utf8') });
  },
};

/**
 * Copies better-sqlite3 into the build, with the prebuilt addons and without `binding.gyp`. If better-sqlite3 were a
 * dependency of Jetlab, npm would compile it in every project that installs Jetlab. package.json maps `#built-sqlite`
 * to the copy.
 */
const builtSqlite: Plugin = {
  name: 'jetlab:built-sqlite',
  writeBundle({ dir = '' }) {
    for (const part of ['package.json', 'LICENSE', 'lib', 'prebuilds']) {
      cpSync(join('node_modules/better-sqlite3', part), join(dir, 'sqlite', part), { recursive: true });
    }
  },
};

/**
 * Rewrites imports of Node's own modules to `getBuiltinModule`, because an `import` evaluates every export, even lazy
 * ones such as `http.WebSocket`. scripts/README.md says how much time this and `loadedAlways` save.
 */
const lazyBuiltins: Plugin = {
  name: 'jetlab:lazy-builtins',
  renderChunk: (code) =>
    code.replace(/^import (?:\* as )?(.+) from ("node:.+");$/gm, (_, names: string, id: string) => {
      const builtin = `globalThis.process.getBuiltinModule(${id})`;
      return `const ${names.replaceAll(' as ', ': ').replace(', {', ` = ${builtin}, {`)} = ${builtin};`;
    }),
};

/** The files that nearly every CLI command imports, and the commands that scripts call most often. */
const CLI_CORE = [
  'src-main/cli/run.ts',
  'src-main/cli/arguments.ts',
  'src-main/cli/lab.ts',
  'src-main/features/cluster/cli/status.ts',
  'src-main/features/stream/cli/stream-list.ts',
  'src-main/features/consumer/cli/consumer-list.ts',
  'src-main/features/message/cli/publish.ts',
  'src-main/features/kv/cli/kv.ts',
  'src-main/features/diagnosis/cli/why.ts',
  'src-main/features/timeline/cli/events.ts',
];

/**
 * The modules that `CLI_CORE` loads. `loadedAlways` bundles them into two chunks, `common` and `commands`,
 * because a small file takes as long to load as a large one. The hosts and `jetlab/cluster` use `common` too.
 */
let always: Set<string> | null = null;
const loadedAlways = (name: string, part: RegExp) => ({
  debugName: name,
  name: (id: string, context: Rolldown.ChunkingContext) => {
    const importsOf = (one: string) => context.getModuleInfo(one)?.importedIds;
    always ??= new Set(CLI_CORE.flatMap((file) => [...withImports(resolve(file).replaceAll('\\', '/'), importsOf)]));
    return always.has(id) && part.test(id) ? name : null;
  },
});

/**
 * Matches the modules of class.html, the learners' page. They stay out of the large `window` chunk, so that class.html
 * does not have to load that chunk.
 */
const ON_CLASS_PAGE = /\/teaching\/class\/|tokens\.css|main\.tsx|modulepreload|\.html/;

const record = recordBuild(import.meta.dirname);

/** The licences of everything that a build bundles. */
const license = { fileName: 'licenses.md' };

/** Adds the licences of the fonts to the build, because Vite's licenses.md leaves them out. */
const fontLicenses: Plugin = {
  name: 'jetlab:font-licenses',
  generateBundle() {
    for (const font of ['inter', 'jetbrains-mono']) {
      const source = readFileSync(`node_modules/@fontsource-variable/${font}/LICENSE`);
      this.emitFile({ type: 'asset', fileName: `licenses-${font}.txt`, source });
    }
  },
};

/**
 * The three builds of Jetlab: main, preload and renderer. The main build has an entry for each process and worker
 * thread that can be started, for the launcher of an installed copy, and for `jetlab/cluster`.
 */
export default defineConfig({
  main: {
    // The URL where a released build looks for updates; see src-main/features/settings/service/release-notice.ts.
    define: { 'process.env.JETLAB_RELEASES': JSON.stringify(process.env['JETLAB_RELEASES'] ?? '') },
    plugins: [clusterTypes, builtSqlite, lazyBuiltins, record.begin, bundleHosts],
    // Uses fflate's browser build. Its Node build declares `require`, which collides with electron-vite's declaration.
    resolve: { alias: { fflate: 'fflate/browser' } },
    build: {
      outDir: 'out/main',
      // The Node inside Electron 41, in which the desktop tests run.
      target: 'node24',
      license,
      // The native addons are not bundled. The keyring is optional: npm does not install it on unsupported systems.
      externalizeDeps: { include: ['@napi-rs/keyring', 'better-sqlite3'] },
      rolldownOptions: {
        input: {
          desktop: 'src-main/desktop/main.ts',
          'desktop-host': 'src-main/desktop/host-main.ts',
          web: 'src-main/web/main.ts',
          cli: 'src-main/cli/main.ts',
          'broker-host': 'broker/observe/host/main.ts',
          load: 'broker/cluster/load/main.ts',
          'search-worker': 'src-main/features/message/service/search/worker.ts',
          'import-worker': 'src-main/features/kv/service/import/worker.ts',
          'payload-worker': 'src-main/features/message/service/payload/worker.ts',
          'case-worker': 'src-main/features/project/service/case/worker.ts',
          'project-set-up': 'src-main/features/project/service/test-cluster/main.ts',
          'design-worker': 'src-main/features/design/service/parse/worker.ts',
          'stand-ins': 'src-main/features/play/service/stand-ins/main.ts',
          'experiment-clients': 'broker/experiment/client/main.ts',
          'fault-client': 'broker/cluster/fault-client/main.ts',
          sample: 'src-main/features/teaching/service/sample/main.ts',
          launch: 'scripts/launch/launch.ts',
          // What tests of other projects import as `jetlab/cluster`.
          cluster: 'broker/embed/index.ts',
        },
        output: {
          format: 'es',
          entryFileNames: '[name].js',
          chunkFileNames: 'chunks/[name]-[hash].mjs',
          comments: false,
          paths: { 'better-sqlite3': '#built-sqlite' },
          codeSplitting: {
            groups: [
              loadedAlways('common', /^(?!.*\/(cli\/|features\/commands\.ts|node_modules\/))/),
              loadedAlways('commands', /./),
            ],
          },
        },
      },
    },
  },
  preload: {
    build: {
      outDir: 'out/preload',
      license,
      rolldownOptions: {
        input: { bridge: 'src-main/preload/bridge.ts' },
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: 'src-renderer',
    // The Markdown parser runs in a worker. The browser build of this package needs a `document`.
    resolve: { alias: { [WITHOUT_DOM]: fileURLToPath(import.meta.resolve(WITHOUT_DOM)) } },
    plugins: [react(), inlineContractNames, pagesAtRoot, fontLicenses, buildManual, record.end],
    build: {
      outDir: 'out/renderer',
      license,
      emptyOutDir: true,
      minify: true,
      rolldownOptions: {
        // index.html is Jetlab's window. class.html is the page through which learners take part in a lecture.
        input: {
          index: 'src-renderer/index.html',
          class: 'src-renderer/class.html',
        },
        // Without these groups, a window loads 100 small files before it shows anything.
        output: {
          codeSplitting: {
            groups: [
              { name: 'window', tags: ['$initial'], test: (id) => !ON_CLASS_PAGE.test(id) },
              { name: 'shared', minShareCount: 4 },
            ],
          },
        },
      },
    },
  },
});
