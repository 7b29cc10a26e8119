import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';
import { typescriptLogin } from '../login/typescript.ts';
import { jsonText, singleQuoted as quote } from '../spelling.ts';
import { valuesOf, type CodeInput, type Value } from './code-input.ts';
import { CodeText } from './code-text.ts';
import { pullsOf, type Program } from './program.ts';

const NANOS = new Set<string>(
  [...streamFields, ...consumerFields].filter(({ unit }) => unit === 'nanos').map(({ name }) => name),
);
const MILLI = 1_000_000;

/**
 * Generates a TypeScript program that uses `@nats-io/jetstream`, which has the names and units of the wire format. A
 * test compiles this code, and runs the worker while it kills the leader.
 */
export const typescript: Program = (input, { servers, login }, code) => {
  const values = valuesOf(input);
  const { names, reads, options } = typescriptLogin(login);
  const nanos = values.some(({ field, value }) => hasNanos(field, value)) ? ['nanos'] : [];
  const isWorker = input.kind === 'consumer';
  const all = [
    `servers: [${servers.map((url) => quote(url)).join(', ')}]`,
    ...(isWorker ? ['maxReconnectAttempts: -1'] : []),
    ...options,
  ];
  const connect = `await connect({${options.length === 0 ? ` ${all.join(', ')} ` : `\n${all.map((item) => `  ${item},\n`).join('')}`}})`;
  code.add('// npm install @nats-io/transport-node @nats-io/jetstream');
  if (reads !== '') code.add(reads.trimEnd());
  code.add(`import { ${['connect', ...names, ...nanos].join(', ')} } from '@nats-io/transport-node';`);
  if (!isWorker) {
    code.add(`import { jetstreamManager } from '@nats-io/jetstream';`).add('');
    code.add(`const nc = ${connect};`).add('const jsm = await jetstreamManager(nc);').add('');
    addConfig('await jsm.streams.add(', values, ');', code);
    code.add('').add('await nc.drain();');
  } else addWorker(input, values, connect, code);
};

function addWorker(
  input: CodeInput & { kind: 'consumer' },
  values: readonly Value[],
  connect: string,
  code: CodeText,
): void {
  const isPush = Boolean(input.config.deliver_subject);
  const acks = (input.config.ack_policy ?? 'none') !== 'none';
  const stream = quote(input.stream);
  const { batch, millis, group } = pullsOf(input.config);
  const limits = [
    `max_messages: ${batch}`,
    `expires: ${grouped(millis)}`,
    ...(group === null ? [] : [`group: ${quote(group)}`]),
  ];
  code.add(`import { jetstream, JetStreamApiError, jetstreamManager, type JsMsg } from '@nats-io/jetstream';`).add('');
  code.add(`const nc = ${connect};`);
  code.add('const jsm = await retry(() => jetstreamManager(nc));');
  code.add('// Makes the consumer, or changes the one that has its name.');
  code.add('const { name } = await retry(() =>');
  const inner = new CodeText();
  const refused = input.config.deliver_group ? NOT_IN_GROUPS : [];
  addConfig(`jsm.consumers.add(${stream}, `, values, '),', inner, refused);
  code.append(inner, (lines) => lines.map((line) => `  ${line}`));
  code.add(`);

const consumer = await retry(() => jetstream(nc).consumers.get${isPush ? 'PushConsumer' : ''}(${stream}, name));
${isPush ? '' : SHORT_PULLS_COMMENT}const messages = await consumer.consume(${isPush ? '' : `{ ${limits.join(', ')} }`});
// Finishes the current message, then stops.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => messages.stop());

for await (const message of messages) {`);
  code.add(
    acks
      ? `  try {
    await work(message);
    message.ack();
  } catch (error) {
    console.error(error);
    message.nak(1_000);
  }`
      : '  await work(message);',
  );
  code.add(`}
await nc.drain();

async function work(message: JsMsg): Promise<void> {
  console.log(message.subject, message.string());
}
`);
  code.add(TYPESCRIPT_RETRY);
}

const SHORT_PULLS_COMMENT = '// Short pulls find the next leader soon.\n';

/** The retry helper that is included in every generated TypeScript program that sends requests to the cluster. */
export const TYPESCRIPT_RETRY = `/** A new leader is elected in 4 to 9 s. Until then requests fail, and are sent again. */
async function retry<T>(request: () => Promise<T>, tries = 10): Promise<T> {
  try {
    return await request();
  } catch (error) {
    const isRefused = error instanceof JetStreamApiError && error.status < 500;
    if (isRefused || tries <= 1) throw error;
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    return retry(request, tries - 1);
  }
}`;

/**
 * The fields that the TypeScript client refuses for a consumer with a deliver group, although the server accepts them.
 */
const NOT_IN_GROUPS = ['flow_control', 'idle_heartbeat'];

function addConfig(
  before: string,
  values: readonly Value[],
  after: string,
  code: CodeText,
  refused: readonly string[] = [],
): void {
  code.add(`${before}{`);
  for (const { field, value } of values) {
    if (refused.includes(field)) code.lacks(`  // nats.js cannot set ${field}: ${jsonText(value)}`, field);
    else code.add(`  ${field}: ${literal(field, value, '  ')},`, field);
  }
  code.add(`}${after}`);
}

function hasNanos(field: string, value: unknown): boolean {
  if (NANOS.has(field)) return Number(value) % MILLI === 0;
  if (field === 'backoff') return (value as number[]).some((item) => item % MILLI === 0);
  return (
    field === 'consumer_limits' &&
    Number((value as { inactive_threshold?: number }).inactive_threshold ?? 1) % MILLI === 0
  );
}

function literal(field: string, value: unknown, indent: string): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'number') return NANOS.has(field) ? duration(value) : grouped(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) {
    const items = value.map((item) => (field === 'backoff' ? duration(item as number) : literal(field, item, indent)));
    return `[${items.join(', ')}]`;
  }
  const inner = `${indent}  `;
  // The client's type for a placement requires both `cluster` and `tags`, so fill in the missing one.
  const whole = field === 'placement' ? { cluster: '', tags: [], ...dropNull(value) } : value;
  const lines = Object.entries(whole)
    .filter(([, one]) => one !== undefined && one !== null)
    .map(([key, one]) => `${inner}${/^[A-Za-z_]\w*$/.test(key) ? key : quote(key)}: ${literal(key, one, inner)},`);
  return `{\n${lines.join('\n')}\n${indent}}`;
}

function duration(value: number): string {
  if (value % MILLI !== 0) return grouped(value);
  return `nanos(${grouped(value / MILLI)}) /* ${value === 0 ? '0 s' : formatDuration(nanosFromWire(value))} */`;
}

function grouped(value: number): string {
  return Number.isSafeInteger(value) ? String(value).replaceAll(/(?<=\d)(?=(\d{3})+$)/g, '_') : String(value);
}

function dropNull(value: object): object {
  return Object.fromEntries(Object.entries(value).filter(([, one]) => one !== null && one !== undefined));
}
