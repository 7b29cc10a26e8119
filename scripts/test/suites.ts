/** Tests that run together, with one report. */
export interface Suite {
  /** The description of the suite in `npm test -- --help`. */
  tests: string;
  runner: 'vitest' | 'playwright';
  /** The names of the suite's projects in `vitest.config.ts` or `playwright.config.ts`. */
  projects: readonly string[];
}

/** All suites, in the order in which they run. */
export const SUITES = {
  unit: { tests: 'all rules; needs no server', runner: 'vitest', projects: ['unit', 'window'] },
  server: { tests: 'the cluster and its everyday services', runner: 'vitest', projects: ['server'] },
  sequences: {
    tests: 'generated edits of designs, with the servers as the judge',
    runner: 'vitest',
    projects: ['sequences'],
  },
  e2e: {
    tests: 'each main capability once, in Electron or else in a browser',
    runner: 'playwright',
    projects: ['everyday'],
  },
  'server-extended': {
    tests: 'the optional features, logins, regions, old servers and workspaces, bulk imports',
    runner: 'vitest',
    projects: ['server-extended'],
  },
  'e2e-extended': { tests: 'all other tasks in a browser', runner: 'playwright', projects: ['extended', 'lectures'] },
  cli: { tests: 'every command of jetlab', runner: 'vitest', projects: ['cli'] },
  predictions: {
    tests: 'what Jetlab predicts for random cases, against what the servers do',
    runner: 'vitest',
    projects: ['predictions'],
  },
  'window-sequences': {
    tests: 'generated actions in the window, with the servers as the judge',
    runner: 'playwright',
    projects: ['sequences'],
  },
  controls: {
    tests: 'every control of every screen is pressed; takes 20 minutes',
    runner: 'playwright',
    projects: ['controls'],
  },
  desktop: {
    tests: 'windows, menus, dialogs and tray, in Electron on Linux',
    runner: 'playwright',
    projects: ['desktop'],
  },
  accessibility: { tests: 'every screen against WCAG AA', runner: 'playwright', projects: ['accessibility'] },
  package: { tests: 'the npm archive, the packed app and jetlab/cluster', runner: 'vitest', projects: ['package'] },
  long: {
    tests: 'every lesson, experiment, diagnosis and example program; takes an hour',
    runner: 'vitest',
    projects: ['long'],
  },
  deb: { tests: 'the .deb with its window in a new system; needs root on Debian', runner: 'vitest', projects: ['deb'] },
  installers: { tests: '.rpm and image; needs root on Debian', runner: 'vitest', projects: ['installers'] },
  pictures: { tests: 'makes the pictures of the manual again', runner: 'playwright', projects: ['pictures'] },
} as const satisfies Record<string, Suite>;

export type SuiteName = keyof typeof SUITES;

export function isSuiteName(name: string): name is SuiteName {
  return Object.hasOwn(SUITES, name);
}

/** What `npm test` runs. */
export const EVERYDAY: readonly SuiteName[] = ['unit', 'server', 'sequences', 'e2e'];

/** What `npm run test:all` runs. */
export const ALL: readonly SuiteName[] = Object.keys(SUITES)
  .filter(isSuiteName)
  .filter((name) => !['controls', 'deb', 'installers', 'pictures'].includes(name));

/** The suites that CI runs whole after `npm test`. */
export const IN_CI: readonly SuiteName[] = ['desktop', 'deb'];

/** The suites of which CI runs a part. */
export const SLOW: readonly SuiteName[] = [
  ...ALL.filter((name) => ![...EVERYDAY, ...IN_CI].includes(name)),
  'controls',
];
