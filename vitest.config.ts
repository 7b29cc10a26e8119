import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { LongestFirst } from './scripts/test/slow/longest-first.ts';

/**
 * Vitest project options that make Node load the sources directly, as `npm run dev` does, and cache the compiled code.
 * This is faster than going through Vite, which only the renderer's tests need.
 */
const byNode = {
  experimental: { viteModuleRunner: false, nodeLoader: false },
  env: { NODE_COMPILE_CACHE: join(import.meta.dirname, 'node_modules/.cache/compiled') },
};

const ROTATE_TESTS = 'scripts/test/slow/rotate-tests.ts';

/** Vitest project options for all tests that start nats-server processes. */
const withServers = {
  globalSetup: 'scripts/test/built.ts',
  testTimeout: 600_000,
  hookTimeout: 240_000,
  // The concurrent tests of a file share one event loop with their core. With more of them, a diagnosis misses its
  // deadlines on a busy machine.
  maxConcurrency: 3,
};

/** Defines a Vitest project for tests that need no nats-server and no build. */
function pure(name: string, folders: string, how = {}) {
  return {
    test: {
      name,
      ...how,
      isolate: false,
      setupFiles: ['scripts/test/seed.ts'],
      include: [`${folders}/**/*.test.{ts,tsx}`],
      exclude: ['**/*.server.test.ts', '**/*.long.test.ts', '**/*.predictions.test.ts', '**/node_modules/**'],
      // Use one more worker than there are cores, because the tests of the TCP links spend most of their time waiting.
      maxWorkers: availableParallelism() + 1,
      // Long enough for a busy machine, but still catches a test that hangs.
      testTimeout: 240_000,
    },
  };
}

/** Defines a Vitest project for tests that start nats-server processes. */
function onServers(name: string, include: string[], exclude: string[]) {
  return {
    test: {
      name,
      ...byNode,
      isolate: false,
      setupFiles: ['scripts/test/seed.ts', 'scripts/test/release-ports.ts', ROTATE_TESTS],
      include,
      exclude: ['**/node_modules/**', ...exclude],
      ...withServers,
      maxWorkers: 2 * Math.max(2, availableParallelism()),
    },
  };
}

/** Defines a Vitest project for tests that take minutes each. */
function long(name: string, include: string[], exclude: string[], maxWorkers: number) {
  return {
    test: {
      name,
      setupFiles: [ROTATE_TESTS],
      include,
      exclude: ['**/node_modules/**', ...exclude],
      ...withServers,
      maxWorkers,
    },
  };
}

/**
 * Server tests of less common uses: optional features, generated programs, logins and encryption, several regions, old
 * servers and workspaces, a new machine, damaged disks, and bulk imports and exports.
 */
const EXTENDED = [
  'broker/cluster/lab/{boot,sites}.server.test.ts',
  'src-main/features/codegen/model/programs.server.test.ts',
  'broker/experiment/**/*.server.test.ts',
  'broker/cluster/fault/{site,storage}-faults.server.test.ts',
  'broker/cluster/link/leak-guard.server.test.ts',
  'broker/cluster/provision/*.server.test.ts',
  'src-main/features/{design,rollout,play,experiment,project,teaching,access,listener,lab-state,connection}/service/**/*.server.test.ts',
  'src-main/features/fault/service/recovery/*.server.test.ts',
  'src-main/features/program/service/debug.server.test.ts',
  'src-main/features/member/service/{bad-days,interruptions,losses,older-servers,persistence,restored-streams}.server.test.ts',
  'src-main/features/cluster/service/server-versions.server.test.ts',
  'src-main/features/kv/service/kv-{bulk,import-kill}.server.test.ts',
  'src-main/features/message/service/transfer/*.server.test.ts',
  // This test is in this list because it is slow: it can wait minutes for an alert about a lost server outside the lab.
  'src-main/features/health/service/remote-alerts.server.test.ts',
  'src-main/core/{version-*,released-manual}.server.test.ts',
];

/** Tests that generate random scenarios and compare Jetlab's predictions with what real servers do. */
const PREDICTIONS = [
  '{broker,src-main}/**/*.predictions.test.ts',
  'broker/basics/{nats,subject}/**/*.server.test.ts',
  'src-main/features/{config,consumer,stream}/model/**/*.server.test.ts',
];

/** Tests of what is shipped to users: the built packages, and the library and examples as used from another project. */
const PACKAGE = ['scripts/{test/installed,package/packed-layout}.long.test.ts', 'broker/embed/*.long.test.ts'];
const DEB = ['scripts/package/deb.long.test.ts'];
const INSTALLERS = ['scripts/package/installers.long.test.ts'];

const CLI = ['src-main/{cli,features/*/cli}/**/*.server.test.ts'];

/**
 * Defines the test projects; `scripts/test/suites.ts` says which of them run together. Server tests use more workers
 * than there are cores, because each file has its own ports and folders and mostly waits for leader elections. With
 * more than two for each core, the clusters starve each other on a slow machine.
 *
 * `isolate: false` lets the test files of a worker share loaded modules. Loading them again for each file would about
 * triple the work.
 */
export default defineConfig({
  test: {
    sequence: { sequencer: LongestFirst },
    projects: [
      pure('unit', '{broker,src-main,scripts,resources}', byNode),
      pure('window', 'src-renderer'),
      onServers('server', ['{broker,src-main,scripts}/**/*.server.test.ts'], [...CLI, ...EXTENDED, ...PREDICTIONS]),
      onServers('server-extended', EXTENDED, []),
      // `npm test` skips this project. Each of its tests starts the CLI many times, so it accounts for a third of the
      // work of all server tests.
      onServers('cli', CLI, []),
      onServers('predictions', PREDICTIONS, []),
      long('sequences', ['e2e/sequences/**/*.sequences.test.ts'], [], 1),
      long('package', PACKAGE, [], Math.max(1, availableParallelism() - 1)),
      long('deb', DEB, [], 1),
      long('installers', INSTALLERS, [], 1),
      // Trials and experiments measure times. With more labs at once, two cores starve the programs that they measure.
      long('long', ['{broker,src-main,scripts}/**/*.long.test.ts'], [...PACKAGE, ...DEB, ...INSTALLERS], 3),
    ],
  },
});
