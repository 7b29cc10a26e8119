import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { NO_LOGIN_HELP, type Destination } from '../login/login-help.ts';
import { cli } from './cli.ts';
import { consumerInput, streamInput, type CodeInput } from './code-input.ts';
import { CodeText, type ConfigCode } from './code-text.ts';
import { csharp } from './csharp.ts';
import type { Language } from './dialect.ts';
import { go } from './go.ts';
import { java } from './java.ts';
import { json } from './json.ts';
import { nack } from './nack.ts';
import type { Program } from './program.ts';
import { python } from './python.ts';
import { rust } from './rust.ts';
import { terraform } from './terraform.ts';
import { typescript } from './typescript.ts';

/** The languages that code can be generated in, in the order of the menu. */
export const codeLanguages = [
  { id: 'cli', label: 'CLI' },
  { id: 'typescript', label: 'TypeScript' },
  { id: 'go', label: 'Go' },
  { id: 'python', label: 'Python' },
  { id: 'java', label: 'Java' },
  { id: 'csharp', label: 'C#' },
  { id: 'rust', label: 'Rust' },
  { id: 'json', label: 'JSON' },
  { id: 'nack', label: 'Kubernetes' },
  { id: 'terraform', label: 'Terraform' },
] as const;
export type CodeLanguage = (typeof codeLanguages)[number]['id'];

/** The generators for command lines and configuration files, as opposed to programs. */
const FILES = { cli, json, nack, terraform } satisfies Partial<Record<CodeLanguage, Language>>;
const PROGRAMS = { typescript, go, python, java, csharp, rust } satisfies Partial<Record<CodeLanguage, Program>>;

/** The servers and login that generated code uses by default. */
const HERE: Destination = { servers: ['nats://127.0.0.1:4222'], login: NO_LOGIN_HELP };

/**
 * Generates a complete program, command or resource that creates a stream with this configuration. Leaves out the
 * server's default values, unless the tool has different defaults. A field that the tool cannot set becomes a comment,
 * and is listed in `missing`.
 */
export function streamCode(config: StreamConfig, language: CodeLanguage, to: Destination = HERE): ConfigCode {
  return codeOf(streamInput(config), language, to);
}

/** Like `streamCode`, for a consumer. The generated programs also process its messages. */
export function consumerCode(
  stream: string,
  config: ConsumerConfig,
  language: CodeLanguage,
  to: Destination = HERE,
): ConfigCode {
  return codeOf(consumerInput(stream, config), language, to);
}

/** Generates one file that creates the streams and then their consumers. */
export function assetsCode(
  streams: readonly StreamConfig[],
  consumers: readonly { stream: string; config: ConsumerConfig }[],
  language: 'cli' | 'nack' | 'terraform',
): ConfigCode {
  const limits = new Map(streams.map((stream) => [stream.name, stream.consumer_limits ?? {}]));
  const code = new CodeText();
  FILES[language](
    [
      ...streams.map(streamInput),
      ...consumers.map(({ stream, config }) => consumerInput(stream, config, limits.get(stream))),
    ],
    code,
  );
  return code.end();
}

function codeOf(input: CodeInput, language: CodeLanguage, destination: Destination): ConfigCode {
  const code = new CodeText();
  const to = destination.servers.length > 0 ? destination : { ...destination, servers: HERE.servers };
  if (language in FILES) FILES[language as keyof typeof FILES]([input], code, to);
  else PROGRAMS[language as keyof typeof PROGRAMS](input, to, code);
  return code.end();
}
