import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { rustLogin } from '../login/rust.ts';
import { choiceOf, jsonText, pascal, percent } from '../spelling.ts';
import { valuesOf, type CodeInput, type Value } from './code-input.ts';
import { CodeText } from './code-text.ts';
import { addValues, type Dialect, type Names } from './dialect.ts';
import { mentioned, pullsOf, type Program } from './program.ts';

/** Writes a Rust string literal. Rust writes Unicode escapes as \u{…}, and has no \b and \f. */
const text = (value: string): string =>
  jsonText(value)
    .replaceAll(/(?<!\\)((?:\\\\)*)\\u([0-9a-f]{4})/g, String.raw`$1\u{$2}`)
    .replaceAll(/(?<!\\)((?:\\\\)*)\\b/g, String.raw`$1\u{8}`)
    .replaceAll(/(?<!\\)((?:\\\\)*)\\f/g, String.raw`$1\u{c}`);
const owned = (value: string): string => `${text(value)}.into()`;
const some = (value: string | number | null): string => `Some(${value})`;
const optional = (value: string): string => some(owned(value));
const someTime = (value: string): string => some(dialect.time(value));

const dialect: Dialect = {
  target: 'async-nats',
  text: owned,
  list: (items) => `vec![${items.join(', ')}]`,
  number: String,
  flag: String,
  nanos: (value) =>
    value % 1e9 === 0
      ? `Duration::from_secs(${value / 1e9})`
      : value % 1e6 === 0
        ? `Duration::from_millis(${value / 1e6})`
        : `Duration::from_nanos(${value})`,
  time: (value) => `OffsetDateTime::parse(${text(value)}, &Rfc3339)?`,
  metadata: (value) =>
    `HashMap::from([${Object.entries(value)
      .map(([key, one]) => `(${owned(key)}, ${owned(one)})`)
      .join(', ')}])`,
  object: (type, members) =>
    // `SubjectTransform` has no default values, so the code must set all its fields.
    `${type} { ${[...members, ...(type === 'SubjectTransform' ? [] : ['..Default::default()'])].join(', ')} }`,
  assign: (name, value) => `${name}: ${value}`,
  lineEnd: ',',
  comment: (words) => `// ${words}`,
  constant(field, value) {
    const [type, word] = choiceOf(field, value);
    if (field === 'compression') return `Some(${type}::${pascal(word)})`;
    return field === 'persist_mode' ? `Some(PersistenceMode::${pascal(word)})` : `${type}::${pascal(word)}`;
  },
  objects(field, items) {
    if (field === 'subject_transforms') return [dialect.list(items)];
    return [`Some(${field === 'sources' ? dialect.list(items) : items.join('')})`];
  },
  spell: (field) => field,
  names: {
    src: 'source',
    dest: 'destination',
    api: 'api_prefix',
    deliver: ['delivery_prefix', optional],
    cluster: optional,
    description: optional,
    'source.opt_start_seq': ['start_sequence', some],
    'source.opt_start_time': ['start_time', someTime],
    'source.filter_subject': optional,
    republish: republishOf,
    max_msgs: 'max_messages',
    max_msgs_per_subject: 'max_messages_per_subject',
    max_msg_size: 'max_message_size',
    allow_rollup_hdrs: 'allow_rollup',
    allow_msg_ttl: 'allow_message_ttl',
    subject_delete_marker_ttl: (value: number) => some(dialect.nanos(value)),
    allow_atomic: 'allow_atomic_publish',
    allow_batched: 'allow_batch_publish',
    allow_msg_counter: 'allow_message_counter',
    allow_msg_schedules: 'allow_message_schedules',
    first_seq: ['first_sequence', some],
    'consumer.name': optional,
    durable_name: optional,
    // In this client, the start sequence or start time is part of the `DeliverPolicy` value.
    opt_start_seq: ['deliver_policy', (value: number) => `DeliverPolicy::ByStartSequence { start_sequence: ${value} }`],
    opt_start_time: [
      'deliver_policy',
      (value: string) => `DeliverPolicy::ByStartTime { start_time: ${dialect.time(value)} }`,
    ],
    deliver_group: optional,
    sample_freq: ['sample_frequency', percent],
    rate_limit_bps: 'rate_limit',
    mem_storage: 'memory_storage',
    pause_until: someTime,
    priority_timeout: null,
  },
};

function republishOf({ src = '>', dest, headers_only }: NonNullable<StreamConfig['republish']>): string {
  return `Some(Republish { source: ${owned(src)}, destination: ${owned(dest)}, headers_only: ${headers_only === true} })`;
}

/** async-nats has separate configuration types for pull and push consumers. Each lacks the fields of the other kind. */
const pullDialect = without('push');
const pushDialect = without('pull');

function without(kind: 'pull' | 'push'): Dialect {
  const lacks: Names = Object.fromEntries(
    consumerFields.filter(({ of }) => of === kind).map(({ name }) => [name, null]),
  );
  return { ...dialect, names: { ...dialect.names, ...lacks } };
}

/** Generates a Rust program that uses the crate async-nats (https://github.com/nats-io/nats.rs). */
export const rust: Program = (input, { servers, login }, code) => {
  const isWorker = input.kind === 'consumer';
  const isPush = isWorker && Boolean(input.config.deliver_subject);
  const body = new CodeText();
  body.add('#[tokio::main]').add('async fn main() -> Result<(), async_nats::Error> {');
  const list = `vec![${servers.map((url) => jsonText(url)).join(', ')}]`;
  const options = rustLogin(login).map((option) => `        ${option}`);
  if (options.length === 0) body.add(`    let client = async_nats::connect(${list}).await?;`);
  else {
    body.add('    let client = async_nats::ConnectOptions::new()').add(options.join('\n'));
    body.add(`        .connect(${list})`).add('        .await?;');
  }
  body.add('    let js = jetstream::new(client.clone());').add('');
  if (isWorker) addWorker(input, valuesOf(input), isPush, body);
  else {
    body.add('    js.create_stream(Config {');
    addValues(body, valuesOf(input), 'stream', dialect, '        ');
    body.add('        ..Default::default()').add('    })').add('    .await?;').add('    Ok(())').add('}');
  }
  code.add(`// cargo add async-nats${isWorker ? ' futures-util' : ''} time && cargo add tokio --features full`);
  const used = mentioned(body, ['AckKind', 'HashMap', 'Duration', 'OffsetDateTime']);
  if (isWorker) {
    const ack = used.includes('AckKind') ? 'AckKind, ' : '';
    code.add(`use async_nats::jetstream::{self, consumer::{${isPush ? 'push' : 'pull'}::Config, *}, ${ack}Message};`);
    code.add('use futures_util::StreamExt;');
  } else code.add('use async_nats::jetstream::{self, stream::*};');
  if (used.includes('HashMap')) code.add('use std::collections::HashMap;');
  if (isWorker) code.add('use std::future::Future;');
  if (used.includes('Duration')) code.add('use std::time::Duration;');
  if (used.includes('OffsetDateTime')) code.add('use time::{format_description::well_known::Rfc3339, OffsetDateTime};');
  code.add('').append(body);
};

function addWorker(
  input: CodeInput & { kind: 'consumer' },
  values: readonly Value[],
  isPush: boolean,
  code: CodeText,
): void {
  const { batch, millis, group } = pullsOf(input.config);
  const limits = [
    `.max_messages_per_batch(${batch})`,
    `.expires(${dialect.nanos(millis * 1e6)})`,
    `.heartbeat(${dialect.nanos(millis * 5e5)})`,
    ...(group === null ? [] : [`.group(${text(group)})`]),
  ];
  const stream = isPush ? '' : `.stream()${limits.join('')}`;
  const explicitValues = values.filter(
    ({ path, value }) => path !== 'deliver_policy' || !String(value).startsWith('by_start'),
  );
  code.add('    // Makes the consumer, or changes the one that has its name.').add('    let config = Config {');
  addValues(code, explicitValues, 'consumer', isPush ? pushDialect : pullDialect, '        ');
  code.add(`        ..Default::default()
    };
    let consumer = retry(|| js.create_consumer_on_stream(config.clone(), ${text(input.stream)})).await?;
    let mut messages = consumer${stream}.messages().await?;

    // Finishes the current message, then stops.
    let mut end = std::pin::pin!(tokio::signal::ctrl_c());
    loop {
        let message = tokio::select! {
            _ = &mut end => break,
            next = messages.next() => match next {
                Some(Ok(message)) => message,
                Some(Err(error)) => {
                    eprintln!("{error}");
                    continue;
                }
                None => break,
            },
        };`);
  code.add(
    (input.config.ack_policy ?? 'none') === 'none'
      ? '        work(&message).await?;'
      : `        match work(&message).await {
            Ok(()) => message.ack().await?,
            Err(error) => {
                eprintln!("{error}");
                message.ack_with(AckKind::Nak(Some(Duration::from_secs(1)))).await?;
            }
        }`,
  );
  code.add(`    }
    client.drain().await?;
    Ok(())
}

async fn work(message: &Message) -> Result<(), async_nats::Error> {
    println!("{} {}", message.subject, String::from_utf8_lossy(&message.payload));
    Ok(())
}

${RUST_RETRY}`);
}

/** The retry helper that is included in every generated Rust program that sends requests to the cluster. */
export const RUST_RETRY = `/// A new leader is elected in 4 to 9 s. Until then requests fail, and are sent again.
async fn retry<T, E, F: Future<Output = Result<T, E>>>(mut request: impl FnMut() -> F) -> Result<T, E> {
    for _ in 1..10 {
        if let Ok(answer) = request().await {
            return Ok(answer);
        }
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    request().await
}`;
