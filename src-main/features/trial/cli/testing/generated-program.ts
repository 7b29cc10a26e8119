/*
 * A program for the tests of `jetlab try`, built from parts. It logs its own work to the file LOG.
 *
 *     node generated-program.ts PARTS LOG          runs it
 *     node generated-program.ts PARTS LOG check    is its --check
 */
import { appendFileSync, readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { jetstream, type JetStreamClient, type JsMsg } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import type { LogLine, Parts } from './parts.ts';

const JOB_PIECES = 24;
const [json = '', ownLog = '', mode] = process.argv.slice(2);
const parts = JSON.parse(json) as Parts;
const { name } = parts;
const firstTries = new Map<string, number>();

if (mode === 'check') check();
else await run();

function check(): void {
  for (const line of readFileSync(0, 'utf8').split('\n').filter(Boolean)) {
    const { id } = JSON.parse((JSON.parse(line) as { payload: string }).payload) as { id: string };
    const rows = rowsOf(id);
    if (rows === 1) continue;
    console.log(`${id} has ${rows} rows`);
    process.exitCode = 1;
  }
}

async function run(): Promise<void> {
  const { nc, js } = await open(name);
  const lanes = (work: () => Promise<void>) => Promise.all(Array.from({ length: parts.concurrency }, work));
  if (parts.takes === 'loop' || parts.takes === 'job') {
    let left = parts.takes === 'job' ? JOB_PIECES : Infinity;
    await lanes(async () => {
      while (left-- > 0) {
        const piece = crypto.randomUUID();
        await work(js, piece);
        note('done', piece);
      }
    });
    return nc.drain();
  }
  if (parts.fedBy !== 'jetlab') void produce(parts.fedBy === 'itself' ? js : (await open(`${name}-producer`)).js);
  const next = await readerOf(js);
  await lanes(async () => {
    for (;;) await handle(js, await next());
  });
}

async function open(connectionName: string) {
  const servers = process.env['NATS_URL'] ?? '';
  const nc = await connect({ servers, name: connectionName, maxReconnectAttempts: -1, reconnectTimeWait: 100 });
  return { nc, js: jetstream(nc, { timeout: 1_000 }) };
}

async function produce(js: JetStreamClient): Promise<void> {
  for (; ; await pause(100 + (1.5 * parts.workMs) / parts.concurrency)) {
    const id = crypto.randomUUID();
    await persist(() => js.publish(`${name}.in`, JSON.stringify({ id }), { msgID: id }));
  }
}

/** Returns a function that waits for the next message. */
async function readerOf(js: JetStreamClient): Promise<() => Promise<JsMsg>> {
  if (parts.takes === 'next') {
    const consumer = await persist(() => js.consumers.get(`${name}_IN`, 'worker'));
    return async () => {
      for (;;) {
        const message = await persist(() => consumer.next({ expires: 1_000 }));
        if (message !== null) return message;
      }
    };
  }
  const messages = await persist(async () =>
    parts.takes === 'push'
      ? (await js.consumers.getPushConsumer(`${name}_IN`, 'worker')).consume()
      : (await js.consumers.get(`${name}_IN`, 'worker')).consume({ max_messages: 10, expires: 2_000 }),
  );
  const iterator = messages[Symbol.asyncIterator]();
  return async () => (await iterator.next()).value as JsMsg;
}

async function handle(js: JetStreamClient, message: JsMsg): Promise<void> {
  const { id } = message.json<{ id: string }>();
  const ack = () => {
    note('done', id);
    message.ack();
  };
  if (parts.order === 'skips-redeliveries' && message.redelivered) return ack();
  if (parts.order === 'ack-first') ack();
  const isStored = await work(js, id);
  if (parts.order === 'ack-first') return;
  if (!isStored && parts.onError === 'naks') message.nak(200);
  else ack();
}

/** Stores the result of a piece of work. Returns whether that is known to have succeeded. */
async function work(js: JetStreamClient, piece: string): Promise<boolean> {
  await pause(parts.workMs);
  note('tried', piece);
  if (parts.results === 'table' || parts.results === 'unique-table') {
    if (parts.results === 'table' || rowsOf(piece) === 0) note('row', piece);
    return true;
  }
  if (!firstTries.has(piece)) firstTries.set(piece, firstTries.size);
  const attempt = () => publish(js, piece, firstTries.get(piece) ?? 0);
  if (parts.onError === 'retries') return persist(attempt).then(() => true);
  return attempt().then(
    () => true,
    () => false,
  );
}

function publish(js: JetStreamClient, piece: string, number: number) {
  // The `Piece` header tells the test which piece of work a stored result belongs to. Jetlab does not read it.
  const own = headers();
  own.set('Piece', piece);
  if (parts.results === 'bucket') return js.publish(`$KV.${name}.${piece}`, 'done', { headers: own });
  const body =
    parts.results === 'numbered'
      ? { run: process.pid, number }
      : { piece, ...(parts.results === 'stamped' && { at: Date.now() }) };
  const same = parts.results === 'numbered' ? Buffer.from(piece).toString('base64url') : `result-${piece}`;
  const coarse = `${process.pid}-${number % 4 === 3 ? number - 1 : number}`;
  const msgID = { same, coarse, new: crypto.randomUUID(), none: undefined }[parts.ids];
  return js.publish(`${name}.out`, JSON.stringify(body), { headers: own, ...(msgID !== undefined && { msgID }) });
}

async function persist<T>(attempt: () => Promise<T>): Promise<T> {
  for (let wait = 100; ; wait = Math.min(2 * wait, 500)) {
    try {
      return await attempt();
    } catch {
      await pause(wait);
    }
  }
}

function note(event: LogLine['event'], piece: string): void {
  appendFileSync(ownLog, `${JSON.stringify({ at: Date.now(), event, piece } satisfies LogLine)}\n`);
}

function rowsOf(piece: string): number {
  return readFileSync(ownLog, 'utf8').split(`"event":"row","piece":"${piece}"`).length - 1;
}
