import { basename, dirname, join } from 'node:path';
import { fileError } from '#basics/text/file-errors.ts';
import { SMALL_FILE, type FileLimit } from '#basics/text/file-limit.ts';
import {
  lineOfField,
  parseSyntax,
  type YamlSource,
  readYamlFile,
  type ReadYaml,
  type YamlProblem,
} from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { laterFieldAt, type LaterField } from '../model/later-fields.ts';
import { checkLogins } from '../model/logins.ts';
import { ProjectFile } from '../model/project-file.ts';
import { nameFields } from './name-fields.ts';
import { readText } from './read-file.ts';
import { plainSecrets } from './request/plain-secrets.ts';

/** The size limit of jetlab.yaml. It is small because the host parses the file often, and is blocked meanwhile. */
const PROJECT_LIMIT: FileLimit = { ...SMALL_FILE, maxBytes: 1_000_000 };

/** A parsed project, with its paths resolved for this computer. */
export interface Project extends Omit<ProjectFile, 'name'> {
  name: string;
  file: string;
  folder: string;
  /** Probable mistakes: unknown fields, and secrets. */
  remarks: YamlProblem[];
  /** The top-level fields that Jetlab does not know, such as `bucket`. */
  unknownSections: string[];
  /** The fields that are left out because of an invalid value. `remarks` names them too. */
  leftOut: (LaterField & { problem: YamlProblem })[];
  /** Returns the file name and the line of the field at this path in jetlab.yaml. */
  sourceOf(...path: PropertyKey[]): { file: string; line: number };
}

/** Reads the text of a `jetlab.yaml`. Problems are in the order of the text. */
export function parseProject(text: YamlSource): ReadYaml<ProjectFile> {
  const read = readYamlFile<ProjectFile>(
    text,
    ProjectFile,
    ({ lab, logins }) => [
      ...(lab.nodes !== undefined && lab.shape !== undefined
        ? [{ path: ['lab', 'shape'], text: 'Write either nodes or shape' }]
        : []),
      ...checkLogins(logins),
    ],
    ({ environments }) =>
      Object.entries(environments).flatMap(([name, { variables }]) =>
        plainSecrets(variables, ['environments', name, 'variables']),
      ),
  );
  return nameFields('project', read);
}

/** @throws JetlabError `project-file-invalid` with the line of each problem, `file-not-text` */
export function readProject(file: string): Project {
  const text = readText(file, PROJECT_LIMIT);
  const { read, leftOut } = parseLeniently(text);
  if (read.file === null) throw fileError('project-file-invalid', { file, problems: read.problems });
  const folder = dirname(file);
  const { requests, mocks, design } = read.file;
  const remarks = read.remarks ?? [];
  return {
    ...read.file,
    leftOut,
    remarks: [...leftOut.map((field) => describeLeftOut(field, read.file)), ...remarks],
    // Only unknown fields get a remark at the top level, so the remarks name the unknown sections.
    unknownSections: remarks.map(({ field }) => field).filter((field) => field !== '' && !field.includes('.')),
    sourceOf: (...path) => ({ file: basename(file), line: lineOfField(text, path) }),
    file,
    folder,
    name: read.file.name ?? basename(folder),
    requests: join(folder, requests),
    mocks: join(folder, mocks),
    ...(design !== undefined && { design: join(folder, design) }),
  };
}

/** Like `parseProject`, but leaves out later fields with invalid values if the rest of the file is valid. */
function parseLeniently(text: string): Pick<Project, 'leftOut'> & { read: ReadYaml<ProjectFile> } {
  const syntax = parseSyntax(text);
  const read = parseProject(syntax);
  if (read.file !== null || 'problems' in syntax) return { read, leftOut: [] };
  const leftOut = read.problems.flatMap((problem) => {
    const field = laterFieldAt(problem.field);
    return field && syntax.document.hasIn(field.path) ? { ...field, problem } : [];
  });
  for (const { path } of leftOut) syntax.document.deleteIn(path);
  const rest = parseProject(syntax);
  return { read: rest.file === null ? read : rest, leftOut };
}

function describeLeftOut({ problem, path, store }: Project['leftOut'][number], file: ProjectFile): YamlProblem {
  const kind = store?.list === 'buckets' ? 'bucket' : 'object store';
  const what = store === null ? path.join('.') : `The ${kind} ${file[store.list][store.at]?.bucket}`;
  return { ...problem, text: `${what} is left out${store ? ` because of its ${path.at(-1)}` : ''}: ${problem.text}` };
}

/** Returns the paths of the files and folders that hold the lab's initial contents and its server settings. */
export function contentPaths({ folder, lab, buckets, objectStores, messages }: Project): string[] {
  const names = [
    lab.config,
    ...messages,
    ...buckets.map(({ keys }) => keys),
    ...objectStores.map(({ files }) => files),
  ];
  return names.flatMap((name) => (name === undefined ? [] : join(folder, name)));
}
