import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The paths of Jetlab's own entry files and bundled folders, which the services need. */
export interface CoreEntries {
  /** The entry files of the child processes that the core starts. */
  brokerHost: string;
  load: string;
  experimentClients: string;
  faultClient: string;
  /** The entry file of the process that runs Play's simulated services (stand-ins). */
  standIns: string;
  /** The entry file of the sample programs of lessons. */
  sample: string;
  /** The entry file of the command line. The host starts it to run `jetlab try` for the window. */
  cli: string;
  /** The file of the thread that decodes payloads. */
  payloadWorker: string;
  /** The entry file of the thread that parses large imports of KV keys. */
  importWorker: string;
  /** The file of the thread that searches a stream. */
  searchWorker: string;
  /** The file of the thread that unpacks a case. */
  caseWorker: string;
  /** The file of the thread that parses a large design. */
  designWorker: string;
  /** The folder of the experiments that come with Jetlab. */
  catalogue: string;
  /** The folder of the lessons that come with Jetlab. */
  course: string;
  /** The folder of the lectures that come with Jetlab. */
  lectures: string;
  /** The folder of the saved lab states that come with Jetlab. */
  labStates: string;
}

export interface HostEntries {
  entries: CoreEntries;
  /** The folder of the built user interface; `null` if there is no build. */
  rendererDir: string | null;
  /** The folder that holds the nats-server binary in a packaged app. */
  bundledDir: string | undefined;
}

/**
 * Returns the paths of Jetlab's entry files and bundled folders. They are derived from the running entry file, which is
 * either built (`out/main/web.js`) or source (`src-main/web/main.ts`).
 *
 * @param entryUrl `import.meta.url` of the entry file itself, because the build may move shared code to another folder
 */
export function hostEntries(entryUrl: string): HostEntries {
  const file = fileURLToPath(entryUrl);
  const folder = dirname(file);
  const isSource = file.endsWith('.ts');
  const root = rootOf(file);
  const catalogue = join(root, 'resources', 'experiments');
  const course = join(root, 'resources', 'lessons');
  const lectures = join(root, 'resources', 'lectures');
  const labStates = join(root, 'resources', 'lab-states');
  const renderer = join(root, 'out', 'renderer');
  return {
    entries: isSource
      ? {
          brokerHost: join(root, 'broker', 'observe', 'host', 'main.ts'),
          load: join(root, 'broker', 'cluster', 'load', 'main.ts'),
          experimentClients: join(root, 'broker', 'experiment', 'client', 'main.ts'),
          faultClient: join(root, 'broker', 'cluster', 'fault-client', 'main.ts'),
          standIns: join(root, 'src-main/features/play/service/stand-ins/main.ts'),
          sample: join(root, 'src-main/features/teaching/service/sample/main.ts'),
          cli: join(root, 'src-main/cli/main.ts'),
          payloadWorker: join(root, 'src-main/features/message/service/payload/worker.ts'),
          importWorker: join(root, 'src-main/features/kv/service/import/worker.ts'),
          searchWorker: join(root, 'src-main/features/message/service/search/worker.ts'),
          caseWorker: join(root, 'src-main/features/project/service/case/worker.ts'),
          designWorker: join(root, 'src-main/features/design/service/parse/worker.ts'),
          catalogue,
          course,
          lectures,
          labStates,
        }
      : {
          brokerHost: join(folder, 'broker-host.js'),
          load: join(folder, 'load.js'),
          experimentClients: join(folder, 'experiment-clients.js'),
          faultClient: join(folder, 'fault-client.js'),
          standIns: join(folder, 'stand-ins.js'),
          sample: join(folder, 'sample.js'),
          cli: join(folder, 'cli.js'),
          payloadWorker: join(folder, 'payload-worker.js'),
          importWorker: join(folder, 'import-worker.js'),
          searchWorker: join(folder, 'search-worker.js'),
          caseWorker: join(folder, 'case-worker.js'),
          designWorker: join(folder, 'design-worker.js'),
          catalogue,
          course,
          lectures,
          labStates,
        },
    rendererDir: existsSync(join(renderer, 'index.html')) ? renderer : null,
    bundledDir: root.endsWith('app.asar') ? join(root, '..', 'nats-server') : undefined,
  };
}

/** The folder of this copy of Jetlab, from the entry file of a host or of the command line. */
export function rootOf(entry: string): string {
  return join(dirname(entry), '..', '..');
}
