import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import type { NatsConnection } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, startTestCluster, testServerProgram, until } from '#broker/testing/index.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '#features/design/model/document.ts';
import { neededSubjects } from '#features/design/model/isolation/least.ts';
import { coreReaders } from '#features/design/model/system/core-readers.ts';
import { kindAndName } from '#features/design/model/system/system.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { consumerWire, wire } from '#features/design/model/wire-config.ts';
import { boxesOf, isSubjects } from '#features/design/model/wiring/boxes.ts';
import type { Canvas, Line } from '#features/design/model/wiring/offer.ts';
import { streamPatternsOf } from '#features/design/model/wiring/patterns.ts';
import { after, canvasOf, elementsOf, picker, randomGesture, START_TEXTS, WIRED } from '../testing/gestures.ts';
import { connect } from './connect.ts';
import { newBucket } from './new-boxes.ts';
import { renameBox } from './rename.ts';

/*
 * Builds random designs with canvas gestures, and checks them against a real server: it must accept each design, and
 * refuse each line for which the canvas predicts a server refusal. `JETLAB_TEST_SEED=123 JETLAB_SITUATIONS=1` repeats
 * one design.
 */
const SITUATIONS = Number(process.env['JETLAB_SITUATIONS'] ?? 5);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const GESTURES = 40;

const lab = forAllTests(() => startTestCluster({ servers: 1 }));

test.each(Array.from({ length: SITUATIONS }, (_, at) => FIRST_SEED + at))(
  'the server agrees with the canvas, seed %i',
  async (seed) => {
    const connection = await lab.connect();
    const pick = picker(seed);
    let canvas = canvasOf(parseDesign(START_TEXTS[seed % START_TEXTS.length] ?? '').design ?? {});
    for (let count = 0; count < GESTURES; count += 1) {
      const { outcome } = randomGesture(canvas, pick);
      if (outcome && 'offers' in outcome) canvas = after(canvas, outcome, pick([...outcome.offers.keys()]));
    }
    const { design } = canvas;
    const story = printDesign(design);

    try {
      expect(await create(connection, design), story).toEqual([]);
      expect(mappingsError(design), story).toBeNull();
      const elements = elementsOf(canvas);
      for (const line of elements.flatMap((from) => elements.map((to) => ({ from, to })))) {
        const outcome = connect(canvas, line.from, line.to);
        if (!outcome || !('refusal' in outcome) || !outcome.refusal.isOfServer) continue;
        const error = await force(connection, canvas, line);
        expect(error, `${line.from} to ${line.to}: ${outcome.refusal.reason}\n${story}`).not.toBeNull();
      }
    } finally {
      for (const { name } of design.streams) await ask(connection, `STREAM.DELETE.${name}`);
    }
  },
);

test('the server accepts every line that the canvas offers in a design with transforms and deliver subjects', async () => {
  const connection = await lab.connect();
  const canvas = canvasOf(parseDesign(WIRED).design ?? {});
  const elements = elementsOf(canvas).filter((element) => !element.startsWith('service'));
  for (const [from, to] of elements.flatMap((start) => elements.map((end) => [start, end] as const))) {
    const outcome = connect(canvas, from, to);
    if (!outcome || 'refusal' in outcome || to.startsWith('subject')) continue;
    for (const at of outcome.offers.keys()) {
      const { design } = after(canvas, outcome, at);
      const errors = await create(connection, design);
      for (const { name } of design.streams) await ask(connection, `STREAM.DELETE.${name}`);
      expect(errors, `${from} to ${to}`).toEqual([]);
    }
  }
});

test('after each rename that the canvas allows, the server gives everybody the same messages', async () => {
  const canvas = canvasOf(parseDesign(WIRED).design ?? {});
  const expected = await deliveries(canvas.design, null);
  const renames = elementsOf(canvas).flatMap((element) => {
    const [kind, name] = kindAndName(element);
    const names = {
      domain: ['sales'],
      subject: [`${name}.x`, name.replace(/^\w+/, 'sales'), name.replace(/^\w+/, 'pay')],
    };
    return (kind === 'domain' || kind === 'subject' ? names[kind] : []).map((to) => ({ element, to }));
  });
  const allowed = renames.filter(({ element, to }) => 'offers' in renameBox(canvas, element, to));

  for (const { element, to } of allowed) {
    const { design } = after(canvas, renameBox(canvas, element, to));
    expect(await deliveries(design, expected), `${element} to ${to}\n${printDesign(design)}`).toEqual(expected);
  }
  expect(allowed.map(({ element }) => element)).toEqual(
    expect.arrayContaining([
      ...['orders', 'pay', 'note', 'push', 'keys'].map((name) => `domain ${name}`),
      'subject pay.failed',
    ]),
  );
});

test('the least roles let a service put into buckets, and another watch them', async () => {
  const empty = canvasOf({}).design;
  const streams = [newBucket(empty, 'bucket'), newBucket(empty, 'object-store')];
  const names = streams.map(({ name }) => name);
  const design: Design = {
    ...empty,
    streams,
    services: [
      { name: 'writer', puts: names },
      { name: 'watcher', watches: names },
    ],
    roles: [{ name: 'writer' }, { name: 'watcher' }],
  };
  const users = design.roles.map(({ name }) =>
    JSON.stringify({ user: name, password: name, permissions: neededSubjects(design, name) }),
  );
  await using server = await ConfiguredServer.start(
    `authorization { users: [{ user: admin, password: admin }, ${users.join(', ')}] }`,
  );
  const as = (user: string) => server.connect({ user, pass: user });
  expect(await create(await as('admin'), design)).toEqual([]);
  const [writer, watcher] = [await as('writer'), await as('watcher')];

  await (await new Kvm(writer).open('bucket')).put('price', '5');
  const files = await new Objm(writer).open('files');
  for (const text of ['first', 'second']) await files.putBlob({ name: 'logo' }, new TextEncoder().encode(text));

  const keys = await (await new Kvm(watcher).open('bucket')).watch();
  const objects = await new Objm(watcher).open('files');
  expect((await keys[Symbol.asyncIterator]().next()).value).toMatchObject({ key: 'price' });
  const infos = await objects.watch({ includeHistory: true });
  expect((await infos[Symbol.asyncIterator]().next()).value).toMatchObject({ name: 'logo' });
  expect(new TextDecoder().decode((await objects.getBlob('logo')) ?? undefined)).toBe('second');
  expect(server.log()).not.toContain('Violation');
});

/** The total number of messages that are copied through the sources and the mirror of the test design `WIRED`. */
const COPIED = 5;

/**
 * Sets up the design on a new server, and publishes on each subject that has a publisher. Returns which messages each
 * stream and each subscriber gets, and how many each consumer has.
 */
async function deliveries(design: Design, expected: string[] | null): Promise<string[]> {
  const mappings = design.mappings.map(({ subject, to }) => `"${subject}": "${to[0]?.subject}"`);
  await using server = await ConfiguredServer.start(`mappings {\n${mappings.join('\n')}\n}`);
  const connection = await server.connect();
  expect(await create(connection, design)).toEqual([]);
  const heard: string[] = [];
  const coreReadersOf = coreReaders(design);
  for (const planned of design.subjects)
    for (const reader of coreReadersOf(planned))
      connection.subscribe(toPattern(planned.subject), {
        callback: (_, message) => void heard.push(`${reader} ${message.string()}`),
      });
  for (const [at, { subject, publishers }] of design.subjects.entries())
    for (const region of publishers ? (subject.includes('{') ? ['eu', 'us'] : ['']) : [])
      await connection.request(subject.replace('{region}', region), `${at}${region}`);
  const manager = await jetstreamManager(connection);
  const read = async (): Promise<string[]> => {
    const found = [...heard];
    for (const { name } of design.streams) {
      const { last_seq: last } = (await manager.streams.info(name)).state;
      for (let seq = 1; seq <= last; seq += 1)
        found.push(`${name} ${(await manager.streams.getMessage(name, { seq }))?.string()}`);
    }
    for (const consumer of design.consumers) {
      const { num_pending: pending, delivered } = await manager.consumers.info(consumer.stream, consumerName(consumer));
      found.push(`consumer ${consumerName(consumer)} ${pending + delivered.consumer_seq}`);
    }
    return found.toSorted();
  };
  let found: string[] = [];
  const isComplete = async (): Promise<boolean> => {
    found = await read();
    if (expected !== null) return found.join() === expected.join();
    const copies = found.filter((item) => /^(?:COPY|ALL) /.test(item));
    return copies.length === COPIED && found.includes('consumer books 2') && heard.length === 2;
  };
  await until('the copies have arrived', isComplete, {
    lastSeen: () => ({ found, expected, design: printDesign(design) }),
  });
  return found;
}

/** Returns the server's error, or `null`. */
async function ask(connection: NatsConnection, api: string, body?: object): Promise<string | null> {
  const reply = await connection.request(`$JS.API.${api}`, body ? JSON.stringify(body) : '', { timeout: 10_000 });
  const { error } = reply.json<{ error?: { description: string } }>();
  return error ? `${api}: ${error.description}` : null;
}

/**
 * Creates or updates a stream, scaled down for the test's single server, which allows only one replica and has little
 * space.
 */
function putStream(connection: NatsConnection, verb: 'CREATE' | 'UPDATE', stream: PlannedStream) {
  return ask(connection, `STREAM.${verb}.${stream.name}`, {
    ...wire(stream),
    num_replicas: 1,
    storage: 'memory',
    max_bytes: -1,
  });
}

function putConsumer(connection: NatsConnection, consumer: PlannedConsumer) {
  const config = { ack_policy: 'explicit', ...consumerWire(consumer) };
  return ask(connection, `CONSUMER.CREATE.${consumer.stream}.${consumerName(consumer)}`, {
    stream_name: consumer.stream,
    config,
  });
}

async function create(connection: NatsConnection, { streams, consumers }: Design): Promise<string[]> {
  const errors: (string | null)[] = [];
  for (const stream of streams) errors.push(await putStream(connection, 'CREATE', stream));
  // The server looks for cycles only among the streams that exist, so update each stream once all are created.
  for (const stream of streams) errors.push(await putStream(connection, 'UPDATE', stream));
  for (const consumer of consumers) errors.push(await putConsumer(connection, consumer));
  return errors.filter((error) => error !== null);
}

const mappingErrors = new Map<string, string | null>();

/** Runs `nats-server -t` on a configuration with these mappings. Returns the error, or `null` if they are valid. */
function mappingsError({ mappings }: Pick<Design, 'mappings'>): string | null {
  const lines = mappings.map(({ subject, to }) => `${JSON.stringify(subject)}: ${JSON.stringify(to[0]?.subject)}`);
  const text = `mappings {\n${lines.join('\n')}\n}\n`;
  if (!mappingErrors.has(text)) {
    const dir = mkdtempSync(join(tmpdir(), 'jetlab-mappings-'));
    writeFileSync(join(dir, 'server.conf'), text);
    const { status, stderr } = spawnSync(testServerProgram().path, ['-t', '-c', join(dir, 'server.conf')]);
    rmSync(dir, { recursive: true });
    mappingErrors.set(text, status === 0 ? null : String(stderr));
  }
  return mappingErrors.get(text) ?? null;
}

/** Applies the line directly on the server, without the canvas's checks. Returns the server's error. */
async function force(connection: NatsConnection, canvas: Canvas, line: Line): Promise<string | null> {
  const [from, to] = [boxesOf(canvas).get(line.from), boxesOf(canvas).get(line.to)];
  if (!from || !to || from.is === 'service' || from.is === 'consumer') return null;
  if (!isSubjects(from)) {
    if (to.is === 'service') return putConsumer(connection, { stream: from.store.name, durable_name: 'forced' });
    if (to.is !== 'stream') return null;
    const { config } = to.store;
    return putStream(connection, 'UPDATE', {
      ...config,
      sources: [...((config['sources'] ?? []) as object[]), { name: from.store.name }],
    });
  }
  const patterns = from.subjects.map(({ name }) => toPattern(name));
  if (to.is === 'stream') {
    const added = from.subjects.flatMap(({ name }) => streamPatternsOf(canvas.design, name));
    return putStream(connection, 'UPDATE', {
      ...to.store.config,
      subjects: [...streamSubjects(to.store.config), ...added],
    });
  }
  if (to.is === 'consumer') {
    const { filter_subject: _one, ...config } = to.consumer.config;
    return putConsumer(connection, {
      ...config,
      filter_subjects: [...new Set([...consumerFilters(to.consumer.config), ...patterns])],
    } as PlannedConsumer);
  }
  // Replace the literal tokens with a fixed word, so that mappings with the same wildcards share one cached check
  // instead of each starting a server. The literals do not affect the refusal.
  const shape = (subject: string, word: string): string =>
    [
      word,
      ...toPattern(subject)
        .split('.')
        .filter((token) => token === '*' || token === '>'),
    ].join('.');
  let wildcard = 0;
  const destination = shape(to.name, 'to').replaceAll('*', () => `{{wildcard(${(wildcard += 1)})}}`);
  return mappingsError({ mappings: [{ subject: shape(from.name, 'from'), to: [{ subject: destination }] }] });
}
