import { natsError } from '#basics/errors/nats-errors.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { readTextFile } from '#cli/text-file.ts';
import { configIn } from '#features/config/model/config-in.ts';
import type { ReadProblem } from '#features/config/model/stream/read.ts';

type Kind = 'stream' | 'consumer';
type Read<C> = { ok: true; config: C } | { ok: false; problems: ReadProblem[] };

/**
 * Reads a configuration from a file: a bare configuration, the `info` output of Jetlab or of the nats CLI, or a NACK
 * resource.
 *
 * @returns the configuration and, for a consumer, the name of its stream if the file has it
 * @throws JetlabError `file-unreadable`, `file-not-text`, `invalid-config`
 */
export async function readConfigFile<C>(
  file: string,
  kind: Kind,
  read: (value: unknown) => Read<C>,
): Promise<{ config: C; stream: string | null }> {
  const value = await parsed(readTextFile(file, SMALL_FILE), file, kind);
  const whole = (typeof value === 'object' && value !== null ? value : {}) as Record<string, unknown>;
  const { stream_name, stream = stream_name } = whole;
  const result = read(configIn(value));
  if (result.ok) return { config: result.config, stream: typeof stream === 'string' ? stream : null };
  const [first] = result.problems;
  throw natsError('invalid-config', {
    field: first?.path || null,
    reason: `${file}: ${first?.text ?? `it is not a configuration of a ${kind}`}`,
  });
}

async function parsed(text: string, file: string, kind: Kind): Promise<unknown> {
  // The YAML parser is slow to load, and most files are JSON.
  if (/^apiVersion: *["']?jetstream\.nats\.io\//m.test(text))
    return (await import('./nack-file.ts')).parseNackFile(text, file, kind);
  const read = formatJson(text);
  if (read.isJson) {
    const value: unknown = JSON.parse(text);
    // The output of `info --as json --json` wraps the configuration as a string in `text`, so parse that string too.
    const code = typeof value === 'object' && value !== null && 'lines' in value && 'text' in value ? value.text : null;
    return typeof code === 'string' ? parsed(code, file, kind) : value;
  }
  const { line, column, text: problem } = read.problem;
  const reason = `${file} is not valid JSON: line ${line}, column ${column}: ${problem}`;
  const advice = `Write the file with \`jetlab ${kind} info … --as json\` or \`--as nack\`: Jetlab does not run code. Nothing was created or changed.`;
  throw natsError('invalid-config', { field: null, reason, ...(/^\s*[{[]/.test(text) ? {} : { advice }) });
}
