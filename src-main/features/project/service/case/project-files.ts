import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { linkedProject, PROJECT_FILE } from '#platform/workspace/project-folder.ts';
import { contentPaths, readProject } from '../read-project.ts';
import { entriesIn, nameIn } from '../request/request-files.ts';
import { readSchemas } from '../schema/project-schemas.ts';
import { isPackable, PARTS, type CaseEntry } from './case-file.ts';
import { secretsIn, type KnownValue } from './secret-search.ts';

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
export function projectFiles(workspace: string, known: readonly KnownValue[] = []): PackedProject {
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
    packed.secrets.push(
      ...secretsIn(readFileSync(path), known).map(({ line, what }) => `${name}, line ${line}: ${what}`),
    );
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
