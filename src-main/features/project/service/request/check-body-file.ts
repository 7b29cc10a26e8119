import { isUtf8, type Buffer } from 'node:buffer';
import { resolve } from 'node:path';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { PAYLOAD_FILE } from '#features/message/model/payload-limit.ts';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import type { Wrong } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { unchecked, type RequestCheck } from '../../model/request/outcome.ts';
import type { RequestStep } from '../../model/request/request-file.ts';
import { regularFileSize } from '../read-file.ts';

/**
 * Reports a `bodyFile` that leads out of the folder of its request.
 *
 * @param path the position of the step in the file
 */
export function bodyFileProblems(folder: string, { bodyFile }: RequestStep, path: PropertyKey[]): Wrong[] {
  if (bodyFile === undefined || new FolderGuard(folder).allows(bodyFile)) return [];
  return [{ path: [...path, 'bodyFile'], text: `The bodyFile ${bodyFile} is not in the folder of the request` }];
}

/**
 * Warns about a `bodyFile` that cannot be sent now. This is not an error, because a build can write the file later.
 * Call it only for a step without `bodyFileProblems`.
 */
export function bodyFileRemarks(folder: string, { bodyFile }: RequestStep, path: PropertyKey[]): Wrong[] {
  // A path with `{{…}}` fields cannot be checked, because their values are known only during a run.
  if (bodyFile === undefined || bodyFile.includes('{{')) return [];
  const remark = (text: string): Wrong[] => [{ path: [...path, 'bodyFile'], text }];
  try {
    const { maxBytes } = PAYLOAD_FILE;
    if (regularFileSize(resolve(folder, bodyFile)) <= maxBytes) return [];
    return remark(`The bodyFile ${bodyFile} is larger than ${formatBytes(maxBytes)}`);
  } catch (error) {
    return remark(toErrorData(error, 'request.check').message.replace(/\.$/, ''));
  }
}

/** Returns a "not checked" result if a `bodyFile` contains a `{{…}}` field, because fields in it are not filled in. */
export function unfilledFields(bodyFile: string, body: Buffer): RequestCheck[] {
  if (!body.includes('{{') || !isUtf8(body)) return [];
  const field = /\{\{ ?[A-Za-z][^{}\n]{0,80}\}\}/.exec(body.toString())?.[0];
  if (field === undefined) return [];
  const because = `${bodyFile} has ${field}, and Jetlab fills in no field of a bodyFile. To fill it in, write it as body`;
  return [unchecked('Whether the body is meant as it was sent', because)];
}
