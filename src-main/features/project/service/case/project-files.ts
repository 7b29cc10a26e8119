import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { encodingOf } from '#domain/text/file-text.ts';
import { SECRET_NAME } from '#features/message/model/secret-name.ts';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { linkedProject, PROJECT_FILE } from '#platform/workspace/project-folder.ts';
import { contentPaths, readProject } from '../read-project.ts';
import { entriesIn, nameIn } from '../request/request-files.ts';
import { readSchemas } from '../schema/project-schemas.ts';
import { isPackable, PARTS, type CaseEntry } from './case-file.ts';

/** Larger files are not searched for secrets. */
const MAX_SEARCHED_BYTES = 5_000_000;

interface PackedProject {
  name: string;
  entries: CaseEntry[];
  files: { path: string; bytes: number }[];
  secrets: string[];
  notes: string[];
}

/**
 * Collects the project's files for a case: jetlab.yaml and the files that it names, and nothing else of the repository.
 * For a workspace without a project, collects its requests and mocks.
 *
 * @throws JetlabError `project-file-invalid`
 */
export function projectFiles(workspace: string): PackedProject {
  const file = linkedProject(workspace);
  const project = file === null ? null : readProject(file);
  const folder = project?.folder ?? workspace;
  const guard = new FolderGuard(folder);
  const schemas = project === null ? { files: [], refused: [] } : readSchemas(project, guard);
  const named =
    project === null
      ? ['requests', 'mocks'].map((name) => join(folder, name))
      : [
          ...[
            project.file,
            project.design ?? [],
            project.requests,
            project.mocks,
            schemas.files,
            schemas.refused,
          ].flat(),
          ...contentPaths(project),
        ];
  const packed: PackedProject = { name: project?.name ?? 'lab', entries: [], files: [], secrets: [], notes: [] };
  if (project === null) {
    const text = 'jetlab: project\n';
    packed.entries.push({ name: PARTS.project + PROJECT_FILE, text });
    packed.files.push({ path: PROJECT_FILE, bytes: text.length });
  }
  const below = named.filter((path) => guard.allows(path)).map((path) => ({ path, ...entriesIn(path) }));
  const links = new Set(below.flatMap((item) => item.links));
  const outside = new Set([...named, ...links].filter((path) => !guard.allows(path)));
  for (const path of outside)
    packed.notes.push(`${nameIn(folder, path)} is left out: it is outside the folder of the project.`);
  for (const path of new Set(below.flatMap((item) => [item.path, ...item.files, ...item.links]))) {
    const stats = outside.has(path) ? undefined : statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) continue;
    const name = nameIn(folder, path);
    if (stats.isDirectory()) {
      if (links.has(path) && !named.includes(path)) packed.notes.push(`${name} is left out: it is a link to a folder.`);
      continue;
    }
    const reason = stats.isFile() ? whyNotPackable(folder, path) : 'it is a pipe or a device';
    if (reason !== null) {
      packed.notes.push(`${name} is left out: ${reason}.`);
      continue;
    }
    packed.entries.push({ name: PARTS.project + name, path });
    packed.files.push({ path: name, bytes: stats.size });
    if (stats.size > MAX_SEARCHED_BYTES) packed.notes.push(`${name} is too large to be searched for secrets.`);
    else
      packed.secrets.push(...secretsIn(readFileSync(path)).map(({ line, what }) => `${name}, line ${line}: ${what}`));
  }
  return packed;
}

/**
 * Returns why a file cannot go into a case, or `null` if it can. For a symbolic link, also checks the name of the file
 * that it points to, because that file's content is packed.
 */
function whyNotPackable(folder: string, path: string): string | null {
  const what = 'hidden, or has a name that not every system allows';
  if (!isPackable(PARTS.project + nameIn(folder, path))) return `it is ${what}`;
  const target = nameIn(realpathSync(folder), realpathSync(path));
  return isPackable(PARTS.project + target) ? null : `it is a link to ${target}, which is ${what}`;
}

/** Matches `name: value`, `"name": "value"` or `name=value`, and captures the name and the beginning of the value. */
const ASSIGNED = /(?<![\w.-])([\w.-]{1,80})["']?[ \t]*[:=](?=[ \t]*([^,]{0,60}))/g;
/** Matches values that are not secrets: empty, an object or list, a boolean, null, 0, a `{{…}}` field or `"***"`. */
const NO_SECRET = /^(?:\s*$|""|''|[{[]|"\*\*\*"|(?:true|false|null|0)\b(?![.\w]))|\{\{/;
const PRIVATE =
  /BEGIN [A-Z ]*(?:PRIVATE KEY|NKEY SEED)|\bS[UAO][A-Z2-7]{56}\b|:\/\/[^\s/:@\p{Cc}\uFFFD]{1,100}:[^\s/@{\p{Cc}]{1,100}@/gu;
/**
 * Whether a match is probably a coincidence in binary data. Random bytes can contain a short name such as `pwd=`, but
 * the bytes that follow it are then not text.
 */
const isNoise = (name: string, value: string): boolean => name.length < 5 && value.includes('\uFFFD');

/**
 * Finds what looks like a secret in a text. Returns each finding's line, and the name of its field or the kind of
 * secret.
 */
export function secretsIn(bytes: Uint8Array): { line: number; what: string; isField: boolean }[] {
  const lines = new TextDecoder(encodingOf(bytes)).decode(bytes).split('\n');
  return lines.flatMap((text, i) => [
    ...[...text.matchAll(ASSIGNED)].flatMap(([, what = '', value = '']) =>
      SECRET_NAME.test(what) && !NO_SECRET.test(value) && !isNoise(what, value)
        ? [{ line: i + 1, what, isField: true }]
        : [],
    ),
    ...(text.search(PRIVATE) === -1
      ? []
      : [{ line: i + 1, what: 'a private key, or a password in an address', isField: false }]),
  ]);
}
