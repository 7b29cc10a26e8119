import { shellWord } from '#basics/text/shell-word.ts';
import type { ProjectChange } from './set-up.ts';

/**
 * For an update that the server refuses, such as a change of `storage`, returns instructions for the user: how to
 * delete and recreate the asset, and how to keep its data. Returns `null` for any other change, or if the server would
 * also refuse to create the asset with the new configuration.
 */
export function recreateSteps({ kind, name, does, refused, isInvalid }: ProjectChange): string | null {
  if (does !== 'update' || refused.length === 0 || isInvalid) return null;
  const steps = (remove: string, rest: string): string =>
    `Change the file back, or create the ${kind} anew: ${remove}, then ${command('up')}. ${rest}`;
  const removeStream = (stream: string): string => command('stream', 'rm', stream, '--confirm', stream);
  const file = `${name}.ndjson`;
  switch (kind) {
    case 'stream':
      return steps(
        removeStream(name),
        'That deletes its messages and the positions of its consumers. To keep the messages, first run ' +
          `\`${words('messages', name, '--export', 'ndjson')} > ${shellWord(file)}\`, and afterwards import that file in the window.`,
      );
    case 'bucket':
      return steps(
        removeStream(`KV_${name}`),
        `That deletes its keys. To keep them, first run ${command('kv', 'export', name, '--output', file)}, ` +
          `and afterwards ${command('kv', 'import', name, file)}.`,
      );
    case 'object store':
      return steps(
        removeStream(`OBJ_${name}`),
        `That deletes its objects. To keep one, first download it with ${command('obj', 'get', name, 'NAME')}.`,
      );
    case 'consumer': {
      const [stream = '', consumer = ''] = name.split('/');
      return steps(
        command('consumer', 'rm', stream, consumer, '--confirm', consumer),
        'It then starts again by its deliver policy. An interest stream deletes the messages that only this consumer needs.',
      );
    }
    default:
      return null;
  }
}

const words = (...all: string[]): string => ['jetlab', ...all.map((word) => shellWord(word))].join(' ');
const command = (...all: string[]): string => `\`${words(...all)}\``;
