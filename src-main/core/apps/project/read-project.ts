import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { JetlabError } from '#domain/errors.ts';
import { ProjectFile } from '#domain/project/project-file.ts';
import { fileText } from '#domain/text/file-text.ts';
import { readYamlFile, type ReadYaml, type YamlProblem } from '../../ground/workspace/files/yaml/read-yaml-file.ts';
import { plainSecrets } from './request/plain-secrets.ts';

/** A project with its paths as they are on this computer. */
export interface Project extends Omit<ProjectFile, 'name'> {
  name: string;
  file: string;
  folder: string;
  /** What is probably a mistake: unknown fields, and secrets. */
  remarks: YamlProblem[];
}

/** Reads the text of a `jetlab.yaml`. Problems are in the order of the text. */
export function parseProject(text: string): ReadYaml<ProjectFile> {
  return readYamlFile<ProjectFile>(
    text,
    ProjectFile,
    ({ lab }) =>
      lab.nodes !== undefined && lab.shape !== undefined
        ? [{ path: ['lab', 'shape'], text: 'Write either nodes or shape' }]
        : [],
    ({ environments }) =>
      Object.entries(environments).flatMap(([name, { variables }]) =>
        plainSecrets(variables, ['environments', name, 'variables']),
      ),
  );
}

/** @throws JetlabError `project-file-invalid` with the line of each problem, `file-not-text` */
export function readProject(file: string): Project {
  const read = parseProject(fileText(file, readFileSync(file), TextDecoder));
  if (read.file === null) throw new JetlabError('project-file-invalid', { file, problems: read.problems });
  const folder = dirname(file);
  const { requests, mocks, design } = read.file;
  return {
    ...read.file,
    remarks: read.remarks ?? [],
    ...{ file, folder, name: read.file.name ?? basename(folder) },
    ...{ requests: join(folder, requests), mocks: join(folder, mocks) },
    ...(design !== undefined && { design: join(folder, design) }),
  };
}
