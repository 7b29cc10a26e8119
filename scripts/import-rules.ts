/*
 * The rules for which files may import which. `import-rules.test.ts` checks every source file against this table.
 * Patterns are globs over paths from the root of the checkout. A package is `npm:NAME`, a module of Node is
 * `node:NAME`. A file may always import other files that match the same row. Tests and `testing/` folders may import
 * anything.
 */

/** The floors of `broker`, from the bottom. Each imports only those below it. */
const FLOORS = ['basics', 'cluster', 'observe', 'experiment', 'embed'];
/** The parts of `broker` without I/O: the basics, except for those that need Node, and the model of each subject. */
const PURE_BASICS = 'broker/basics/{*.ts,!(node)/**}';
const PURE_BROKER = [PURE_BASICS, 'broker/**/model/**'];

/** Code without I/O, which runs in the host, the command line and the window. */
const PURE = ['npm:zod', ...PURE_BROKER, 'src-main/features/*/model/**'];
const CONTRACTS = [
  'src-main/features/*/contract{.ts,/**}',
  'src-main/features/{contracts,contract-names}.ts',
  'src-main/platform/protocol/**',
];
/** Packages without I/O that a model may use. */
const PURE_PACKAGES =
  'npm:{re2js,fflate,read-excel-file,@dagrejs/dagre,unbash,mdast,mdast-util-*,micromark-extension-gfm-table}';
const NODE = ['node:*', 'npm:@nats-io/*', 'broker/**'];
const HOST = [...PURE, ...CONTRACTS, ...NODE, 'src-main/platform/**'];
const SERVICES = ['src-main/features/*/service/**', 'src-main/features/*.ts', 'src-main/core/**'];
const SERVICE_PACKAGES = 'npm:{ajv,better-sqlite3,fflate,json-p3,papaparse,protobufjs,re2js,ws,@napi-rs/keyring}';
const REACT = 'npm:{react,react-dom,react-aria-components,zustand,@tanstack/*}';
const WINDOW = [...PURE, ...CONTRACTS, REACT, 'src-renderer/{host,state,ui,actions,styles}/**'];

/** Files that match `files` may import what matches `may`. The first row that matches a file applies to it. */
export const IMPORT_RULES: readonly { files: string[]; may: string[] }[] = [
  { files: ['broker/basics/yaml/**'], may: ['npm:{zod,yaml,js-yaml}', PURE_BASICS] },
  { files: [PURE_BASICS], may: ['npm:{zod,@exodus/bytes}', PURE_BASICS] },
  ...FLOORS.flatMap((floor, at) => {
    const below = FLOORS.slice(0, at).map((other) => `broker/${other}`);
    const models = `broker/${floor}/**/model/**`;
    return [
      { files: [models], may: ['npm:zod', PURE_BASICS, ...below.map((other) => `${other}/**/model/**`)] },
      {
        files: [`broker/${floor}/**`],
        may: [
          'node:*',
          'npm:{zod,fflate,follow-redirects,@nats-io/*,@peculiar/*}',
          PURE_BASICS,
          models,
          ...below.map((other) => `${other}/**`),
        ],
      },
    ];
  }),
  { files: ['broker/index.ts'], may: ['broker/**'] },

  { files: ['src-main/features/*/model/**'], may: [...PURE, PURE_PACKAGES] },
  { files: CONTRACTS, may: PURE },
  { files: ['src-main/platform/**'], may: [...HOST, 'npm:{better-sqlite3,ws}'] },
  {
    files: [
      'src-main/cli/**',
      'src-main/features/*/cli/**',
      'src-main/features/{commands,design-commands,after-up}.ts',
    ],
    may: [...HOST, ...SERVICES, 'npm:{commander,@modelcontextprotocol/server}'],
  },
  { files: SERVICES, may: [...HOST, SERVICE_PACKAGES, 'package.json', 'docs/examples/programs/*'] },
  { files: ['src-main/web/**'], may: [...HOST, 'src-main/core/**'] },
  { files: ['src-main/desktop/**'], may: [...HOST, 'src-main/core/**', 'npm:{electron,shell-path}'] },
  { files: ['src-main/preload/**'], may: ['npm:electron'] },

  {
    files: ['src-renderer/ui/**'],
    may: [
      REACT,
      'npm:{d3-shape,diff,lucide-react,@exodus/bytes,@codemirror/*,@lezer/*}',
      ...PURE_BROKER,
      'src-renderer/styles/**',
    ],
  },
  { files: ['src-renderer/{host,state,actions}/**'], may: WINDOW },
  {
    files: ['src-renderer/features/**'],
    may: [...WINDOW, 'npm:{@xyflow/react,d3-scale,diff,modern-gif,papaparse,qr}', 'resources/**'],
  },
  { files: ['src-renderer/**'], may: [...WINDOW, 'src-renderer/features/**'] },

  // These drive the window's own stores against a host in the same process.
  { files: ['e2e/sequences/design/**'], may: ['npm:**', 'src-main/**', 'src-renderer/**', 'e2e/**'] },
  {
    files: ['e2e/**'],
    may: [
      ...PURE,
      ...CONTRACTS,
      'node:*',
      'npm:**',
      'broker/testing/**',
      'scripts/**',
      'src-main/core/version.ts',
      'src-main/platform/{control/connect-control,protocol/when-topic,workspace/paths,workspace/run-file}.ts',
    ],
  },
];

/**
 * Features that can be removed from Jetlab, each with the optional features that it builds on. Only those that build on
 * one may import it, and the files directly in `features/`, which list all features.
 */
export const OPTIONAL_FEATURES: Readonly<Record<string, readonly string[]>> = {
  design: [],
  import: ['design'],
  rollout: ['design'],
  canvas: ['design', 'rollout'],
  play: ['design', 'rollout', 'canvas'],
  experiment: [],
  teaching: [],
  project: [],
  trial: [],
  assistant: [],
};

/** The order of the features. Model, contract, service and commands of a feature import only features before it. */
export const FEATURE_ORDER: readonly string[] = [
  // Features that work on any NATS servers.
  ['event', 'config', 'codegen', 'target', 'stream', 'message', 'consumer', 'bucket', 'kv', 'object'],
  ['monitor', 'history', 'diagnosis', 'health', 'connection'],
  // Features that work on the lab.
  ['settings', 'cluster', 'access', 'limits', 'listener', 'election', 'metrics', 'timeline'],
  ['recording', 'load', 'program', 'trace', 'fault', 'lab-state', 'member', 'help'],
  Object.keys(OPTIONAL_FEATURES),
].flat();
