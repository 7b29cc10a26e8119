import { join } from 'node:path';
import { isJetlabError } from '#basics/errors/errors.ts';
import { fieldNamesIn } from '../../model/request/secret-fields.ts';
import { folderOf, projectOf } from '../project-folders.ts';
import { readRequestText, yamlFilesIn } from './request-files.ts';
import type { Secrets } from './secrets.ts';

/** The values of fields, by NAME. */
export interface FieldValues {
  env: Record<string, string>;
  secret: Record<string, string>;
}

/**
 * Reads the values of all `{{secret.NAME}}` and `{{env.NAME}}` in the requests, initial messages and environments of a
 * workspace, in order to mask them.
 */
export async function projectSecrets(workspace: string, secrets: Pick<Secrets, 'env' | 'read'>): Promise<FieldValues> {
  const project = projectOf(workspace);
  const first = project?.messages.map((name) => join(project.folder, name)) ?? [];
  const files = [...first, ...[folderOf(workspace, 'requests'), ...first].flatMap(yamlFilesIn)];
  const text = [JSON.stringify(project?.environments ?? {}), ...files.map(textOrNothing)].join('\n');
  const values: FieldValues = { env: {}, secret: {} };
  for (const kind of ['env', 'secret'] as const)
    for (const name of fieldNamesIn(text, kind)) {
      const value = kind === 'env' ? secrets.env[name] : await secrets.read(name);
      if (typeof value === 'string') values[kind][name] = value;
    }
  return values;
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
