import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';

/**
 * Node runs the sources itself, as it does for `npm run dev`, and keeps their compiled code. Through Vite, which only the window
 * needs, they take longer to load and to run.
 */
const byNode = {
  experimental: { viteModuleRunner: false, nodeLoader: false },
  env: { NODE_COMPILE_CACHE: join(import.meta.dirname, 'node_modules/.cache/compiled') },
};

/** Tests that need no server and no build. */
function pure(name: string, folders: string, how = {}) {
  return {
    test: {
      name,
      ...how,
      isolate: false,
      setupFiles: ['scripts/test/seed.ts'],
      include: [`${folders}/**/*.test.{ts,tsx}`],
      exclude: ['**/*.server.test.ts', '**/*.long.test.ts', '**/*.predictions.test.ts', '**/node_modules/**'],
      // One more worker than cores, because the tests of links mostly wait.
      maxWorkers: availableParallelism() + 1,
      // Generous for a busy machine; it still catches a test that hangs.
      testTimeout: 240_000,
    },
  };
}

/** Tests with real nats-server processes. */
function onServers(name: string, include: string[], exclude: string[]) {
  return {
    test: {
      name,
      ...byNode,
      isolate: false,
      globalSetup: 'scripts/test/built.ts',
      setupFiles: ['scripts/test/seed.ts', 'scripts/test/release-ports.ts'],
      include,
      exclude: ['**/node_modules/**', ...exclude],
      testTimeout: 600_000,
      hookTimeout: 240_000,
      maxWorkers: 3 * Math.max(2, availableParallelism()),
    },
  };
}

/** Tests that take minutes each. */
function long(name: string, include: string[], exclude: string[], { fileParallelism = false } = {}) {
  return {
    test: {
      name,
      globalSetup: 'scripts/test/built.ts',
      include,
      exclude: ['**/node_modules/**', ...exclude],
      testTimeout: 300_000,
      hookTimeout: 240_000,
      fileParallelism,
    },
  };
}

/**
 * What few people use every day: the optional features, generated programs, logins and encryption, several regions, old servers and
 * workspaces, a new machine, damaged disks, imports and exports in bulk.
 */
const EXTENDED = [
  'broker/cluster/sites.server.test.ts',
  'src-main/features/codegen/model/programs.server.test.ts',
  'broker/experiment/**/*.server.test.ts',
  'broker/fault/{site,storage}-faults.server.test.ts',
  'broker/link/leak-guard.server.test.ts',
  'broker/provision/*.server.test.ts',
  'src-main/features/{design,experiment,project,teaching,access,listener,lab-state,connection}/service/**/*.server.test.ts',
  'src-main/features/fault/service/recovery/*.server.test.ts',
  'src-main/features/member/service/bad-days.server.test.ts',
  'src-main/features/cluster/service/server-versions.server.test.ts',
  'src-main/features/kv/service/kv-{bulk,import-kill}.server.test.ts',
  'src-main/features/message/service/transfer/*.server.test.ts',
  // Other servers count as lost only after minutes.
  'src-main/features/health/service/remote-alerts.server.test.ts',
  'src-main/core/version-*.server.test.ts',
];

/** What Jetlab says of situations made at random, against what the servers then do. */
const PREDICTIONS = [
  '{broker,src-main}/**/*.predictions.test.ts',
  'broker/domain/{consumer,stream,subject}/**/*.server.test.ts',
  'src-main/features/{consumer,stream}/model/**/*.server.test.ts',
];

/** What other people get: packages, and the library and examples in their projects. */
const PACKAGE = ['scripts/{test/installed,package/packed-layout}.long.test.ts', 'broker/embed/*.long.test.ts'];
const INSTALLERS = ['scripts/package/installers.long.test.ts'];

const CLI = ['src-main/{cli,features/*/cli}/**/*.server.test.ts'];

/**
 * Pure tests take milliseconds, server tests run the real nats-server: more files at a time than there are cores, since each has
 * its own ports and folders and most of it waits for elections. `scripts/test/suites.ts` says which projects run together.
 *
 * The files of a worker share its modules (`isolate`): reading them anew for each file took two thirds of the work.
 */
export default defineConfig({
  test: {
    projects: [
      pure('unit', '{broker,src-main,scripts,resources}', byNode),
      pure('window', 'src-renderer'),
      onServers('server', ['{broker,src-main,scripts}/**/*.server.test.ts'], [...CLI, ...EXTENDED, ...PREDICTIONS]),
      onServers('server-extended', EXTENDED, []),
      // Not in `npm test`: each test starts the command line many times, which is a third of the work of all server
      // tests.
      onServers('cli', CLI, []),
      onServers('predictions', PREDICTIONS, []),
      long('package', PACKAGE, [], { fileParallelism: true }),
      long('installers', INSTALLERS, []),
      long('long', ['{broker,src-main,scripts}/**/*.long.test.ts'], [...PACKAGE, ...INSTALLERS]),
    ],
  },
});
