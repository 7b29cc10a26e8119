import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

/*
 * A build records its source files and their modification times. It is up to date as long as these are unchanged.
 *
 * - out/sources.json lists all source files, as they were when the build began.
 * - out/main/clients.txt has a line for each command that only queries a running lab: the command's name, a tab, and
 *   its source files as JSON.
 *
 * bin/jetlab.mjs reads clients.txt. Such a command must start quickly, so it checks only its own source files.
 */
type Times = Record<string, number>;

const SOURCES = [
  'broker',
  'src-main',
  'src-renderer',
  'resources/designs',
  'docs/examples/programs',
  'scripts/launch',
  'scripts/manual',
];
const CONFIGURATION = ['electron.vite.config.ts', 'package.json', 'package-lock.json'];
const RECORD = 'out/sources.json';

const COMMAND_LINE = 'src-main/cli/main.ts';
const COMMAND_TABLE = 'src-main/features/commands.ts';
/**
 * The modules that src-main/cli/lab.ts imports dynamically are left out of clients.txt. Only `--context` needs them,
 * and with that option bin/jetlab.mjs does not use clients.txt.
 */
const LAB = 'src-main/cli/lab.ts';
/** A command that can load this package is left out of clients.txt, because a lab needs the whole build. */
const DATABASE = 'better-sqlite3';

/** Whether there is a complete build of the current sources. Tests, Markdown files and dotfiles are not sources. */
export function isBuilt(root: string): boolean {
  try {
    return readFileSync(join(root, RECORD), 'utf8') === JSON.stringify(sourcesOf(root));
  } catch {
    return false;
  }
}

/**
 * Returns the two plugins that write the build records. Add `begin` to the first build, which is that of the main
 * process, and `end` to the last build.
 */
export function recordBuild(root: string): { begin: Plugin; end: Plugin } {
  let sources: Times = {};
  return {
    begin: {
      name: 'jetlab:record-begin',
      buildStart() {
        rmSync(join(root, RECORD), { force: true });
        sources = sourcesOf(root);
      },
      writeBundle({ dir = '' }) {
        const clients = clientsOf(root, sources, (id) => this.getModuleInfo(id));
        writeFileSync(join(dir, 'clients.txt'), clients.join('\n'));
      },
    },
    end: {
      name: 'jetlab:record-end',
      writeBundle: () => writeFileSync(join(root, RECORD), JSON.stringify(sources)),
    },
  };
}

function sourcesOf(root: string): Times {
  const times: Times = {};
  const add = (path: string): void => {
    const seen = statSync(join(root, path), { throwIfNoEntry: false });
    if (seen?.isDirectory() !== true) times[path] = seen?.mtimeMs ?? 0;
    else for (const name of readdirSync(join(root, path)).toSorted()) if (!IGNORED.test(name)) add(`${path}/${name}`);
  };
  for (const path of [...SOURCES, ...CONFIGURATION]) add(path);
  return times;
}

const IGNORED = /^\.|\.test\.tsx?$|\.md$/;

/** The lines of clients.txt: first the files that every command loads, then the additional files of each command. */
function clientsOf(root: string, sources: Times, moduleOf: (id: string) => Rolldown.ModuleInfo | null): string[] {
  const idOf = (file: string): string => join(root, file).replaceAll(sep, '/');
  const tables = tablesOf(root);
  const chosen = [...tables.map(({ file }) => file), LAB].map(idOf);
  const importsOf = (id: string): readonly string[] => {
    const { importedIds = [], dynamicallyImportedIds = [] } = moduleOf(id) ?? {};
    return chosen.includes(id) ? importedIds : [...importedIds, ...dynamicallyImportedIds];
  };
  const line = (name: string, ids: readonly string[]): string => {
    const files = ids
      .map((id) => relative(root, id).replaceAll(sep, '/'))
      .filter((file) => sources[file] !== undefined);
    return `${name}\t${JSON.stringify(Object.fromEntries(files.map((file) => [file, sources[file]])))}`;
  };
  const always = withImports(idOf(COMMAND_LINE), (id) => moduleOf(id)?.importedIds);
  const commands = tables.flatMap(commandModules).flatMap(([name, file]) => {
    const own = withImports(idOf(file), importsOf);
    return own.has(DATABASE)
      ? []
      : [
          line(
            name,
            [...own].filter((id) => !always.has(id)),
          ),
        ];
  });
  return [line('', [...always, ...CONFIGURATION.map(idOf)]), ...commands];
}

/** A module and its transitive imports. */
export function withImports(id: string, importsOf: (id: string) => readonly string[] | undefined): Set<string> {
  const found = new Set([id]);
  for (const item of found) for (const next of importsOf(item) ?? []) found.add(next);
  return found;
}

/** Reads the source file of the command table, and the command tables of optional features that it imports. */
function tablesOf(root: string): { file: string; text: string }[] {
  const read = (file: string): { file: string; text: string } => ({
    file,
    text: readFileSync(join(root, file), 'utf8'),
  });
  const table = read(COMMAND_TABLE);
  const optional = table.text.matchAll(/^import .* from '\.\/(\w+\/cli\/commands\.ts)';/gm);
  return [table, ...Array.from(optional, ([, file = '']) => read(`src-main/features/${file}`))];
}

/** Parses the source of a command table, and returns each command's name with the path of the module that it loads. */
function commandModules({ file, text }: { file: string; text: string }): [name: string, file: string][] {
  const rows = text.matchAll(/^ +'?([\w-]+)(?: [^'\n]*')?: \[[^]*?import\('\.\/(.+?)'\)/gm);
  return Array.from(rows, ([, name = '', module = '']) => [name, posix.join(file, '..', module)]);
}
