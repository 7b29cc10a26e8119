import { join } from 'node:path';
import { isJetlabError } from '#domain/errors.ts';
import { fieldNamesIn } from '../../model/request/secret-fields.ts';
import { folderOf, projectOf } from '../project-folders.ts';
import { readRequestText, yamlFilesIn } from './request-files.ts';
import type { Secrets } from './secrets.ts';

/**
 * Reads the values of all `{{secret.NAME}}` and `{{env.NAME}}` in the requests, initial messages and environments of a
 * workspace, in order to mask them.
 */
export async function projectSecrets(workspace: string, secrets: Pick<Secrets, 'env' | 'read'>): Promise<string[]> {
  const project = projectOf(workspace);
  const first = project?.messages.map((name) => join(project.folder, name)) ?? [];
  const files = [...first, ...[folderOf(workspace, 'requests'), ...first].flatMap(yamlFilesIn)];
  const text = [JSON.stringify(project?.environments ?? {}), ...files.map(textOrNothing)].join('\n');
  const values = [
    ...fieldNamesIn(text, 'env').map((name) => secrets.env[name]),
    ...(await Promise.all(fieldNamesIn(text, 'secret').map((name) => secrets.read(name)))),
  ];
  return values.filter((value) => typeof value === 'string');
}

function textOrNothing(path: string): string {
  try {
    return readRequestText(path);
  } catch (error) {
    // Skip an unreadable file. It cannot be sent either, so its secrets need no masking.
    if (isJetlabError(error)) return '';
    throw error;
  }
}
