import { plainName } from '#basics/text/plain-name.ts';
import { utf8Length } from '#basics/text/text-size.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { advised, keep, refused, type StreamCheckContext, type StreamProblem } from './context.ts';

/**
 * The characters that a stream name must not contain, because the name is used as a subject token and as a folder name.
 */
const NAME_FORBIDDEN = /[ \t\r\n\f.*>]/;
const NAME_PLAIN = /^[A-Za-z0-9_-]+$/;
const NAME_BYTES = 255;
const DESCRIPTION_BYTES = 4_096;
const METADATA_BYTES = 128 * 1024;

export function checkIdentity(config: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  return [...checkName(config, context), ...describeCheck(config)];
}

/** Whether a stream or a consumer can have this name, like `isValidAssetName` in nats-server. */
export function isAssetName(name: string): boolean {
  return name !== '' && !NAME_FORBIDDEN.test(name) && !/[/\\]/.test(name);
}

function checkName({ name, storage }: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  const error = (code: number, text: string) => [refused('name', code, text)];
  if (name === '') return error(10056, 'A stream needs a name.');
  const proposal = plainName(name);
  const use = proposal === null ? [] : [{ label: `Use ${proposal}`, patch: { name: proposal } }];
  if (NAME_FORBIDDEN.test(name)) return [refused('name', 10056, 'A name cannot contain spaces or . * >', use)];
  if (/[/\\]/.test(name)) return [refused('name', 10128, 'A name cannot contain / or \\', use)];
  // NUL is refused only with file storage, where the server creates a folder with this name.
  if (name.includes('\0') && storage === 'file') return error(10049, 'A name cannot contain a NUL character.');
  if (utf8Length(name) > NAME_BYTES) return error(10052, `A name can have at most ${NAME_BYTES} bytes.`);
  if (context.now !== undefined) {
    return context.now.name === name
      ? []
      : error(10056, 'You cannot rename a stream. Copy it to a stream with another name.');
  }
  if (context.existing.some((stream) => stream.name === name))
    return error(10058, `A stream named ${name} already exists.`);
  const plain = name.replaceAll(/[^A-Za-z0-9_-]+/g, '_');
  const advice = (rule: string, text: string, patched: string) => [
    advised('name', rule, text, [{ label: `Use ${patched}`, patch: { name: patched } }, keep('Keep the name')]),
  ];
  if (name.includes('\0'))
    return advice('name-nul', 'You cannot type a name with a NUL character in most tools.', plain);
  if (/^(KV|OBJ)_/.test(name)) {
    const text = 'Clients use streams named KV_… and OBJ_… as buckets. They may change this stream.';
    return advice('name-bucket', text, name.replace('_', ''));
  }
  if (!NAME_PLAIN.test(name)) {
    const text = 'The name is also the name of a folder on disk. Letters, digits, - and _ work on every system.';
    return advice('name-plain', text, plain);
  }
  return [];
}

function* describeCheck({ description, metadata }: CompleteStreamConfig): Generator<StreamProblem> {
  if (utf8Length(description) > DESCRIPTION_BYTES)
    yield refused('description', 10052, `A description can have at most ${DESCRIPTION_BYTES} bytes.`);
  const size = Object.entries(metadata ?? {}).reduce(
    (sum, [key, value]) => sum + utf8Length(key) + utf8Length(value),
    0,
  );
  if (size > METADATA_BYTES) yield refused('metadata', 10052, 'All metadata together can have at most 128 KiB.');
}
