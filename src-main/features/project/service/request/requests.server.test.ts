import type { Msg } from '@nats-io/transport-node';
import protobuf from 'protobufjs';
import { expect, test } from 'vitest';
import { isMap, isScalar, parseDocument, visit, type Document, type Scalar } from 'yaml';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { failures } from '../../model/request/outcome.ts';
import { Expectation } from '../../model/request/request-file.ts';
import { checksAfter, positionsOf } from './check-after.ts';
import { requireValid } from './parse-request.ts';
import { variablesOf } from './request-variables.ts';
import { NO_SECRETS } from './secrets.ts';
import { parcelLab, PROTO } from './testing/parcel-lab.ts';

const lab = forAllTests(parcelLab);
const reasons = (text: string) => lab.reasons(text);
const run = (text: string) => lab.run(text);
const lastOn = async (subject: string) => lab.manager.streams.getMessage('PARCELS', { last_by_subj: subject });

test.each([
  ['body: mute', 'the service refused: error 400'],
  ['body: heavy', 'the service refused: 400 at most 401 kg'],
  ['expect: { headers: { rate: 1.10 } }', 'the answer has Rate'],
])('an error without a description fails, and so does a header in another letter case: %s', async (line, said) => {
  expect((await reasons(`jetlab: request\nsubject: prices\nhow: request\n${line}`)).join()).toContain(said);
});

test('a run says that a field in a bodyFile is sent as it is', async () => {
  lab.write('requests/open.json', '{"id":"{{id}}"}');

  const { steps } = await run(
    'jetlab: request\nvariables: { id: 1 }\nsubject: prices\nhow: request\nbodyFile: open.json',
  );

  expect(steps[0]?.checks[0]).toMatchObject({
    result: 'not-checked',
    found: expect.stringContaining('open.json has {{id}}'),
  });
});

const PASSING = [
  `jetlab: request
subject: parcels.p1
headers: { Depot: 007 }
body: { id: 1234567890123456789, kg: 1.50 }
expect:
  stream: PARCELS
  duplicate: false
  stored: [{ stream: PARCELS, subject: parcels.p1, body: { id: 1234567890123456789, kg: 1.5 } }]
  keys: [{ bucket: tracking, key: p1, value: { status: open, id: 1234567890123456789 } }]
  consumers: [{ stream: PARCELS, consumer: sorter, gets: 1 }]
  eventually: 150ms`,
  `jetlab: request
steps:
  - subject: prices
    how: request
    keep: { id: answer.id }
    expect: { answer: { id: 1234567890123456789, price: 4.9, tags: [a, true] }, headers: { Rate: 1.10 }, answers: 1, eventually: 150ms }
  - { subject: prices, how: request, body: heavy, expect: { error: 400 } }
  - { subject: nobody, how: request, expect: { answers: 0 } }
  - { subject: parcels.p2, options: { expectedStream: OTHER }, expect: { refused: 10060 } }`,
];

/** The user chooses the keys of these maps freely, so a changed key does not count as a misspelling. */
const OWN_KEYS = new Set(['body', 'headers', 'keep']);

/** Returns variants of a request's text, each with one misspelt field name or one changed expected value. */
function mutantsOf(text: string): string[] {
  const document: Document = parseDocument(text);
  const mutants: string[] = [];
  const replace = ({ range }: Scalar, by: string) =>
    mutants.push(text.slice(0, range?.[0]) + by + text.slice(range?.[1]));
  visit(document, {
    Scalar(role, node, path) {
      const keys = path.flatMap((above) => ('key' in above && isScalar(above.key) ? String(above.key.value) : []));
      const [source, isExpected] = [node.source ?? '', keys.includes('expect')];
      if (role === 'key' && isMap(path.at(-2)) && (isExpected || !keys.slice(0, -1).some((key) => OWN_KEYS.has(key)))) {
        replace(node, `${source}s`);
        replace(node, source.slice(0, -2) + source.slice(-1) + source.slice(-2, -1));
      } else if (role !== 'key' && isExpected && keys.at(-1) !== 'eventually') {
        const other = { true: 'false', false: 'true' }[source];
        const next = source.replace(/\d$/, (digit) => String((Number(digit) + 1) % 10));
        replace(node, other ?? (typeof node.value === 'number' ? next : `${source}x`));
      }
    },
  });
  return mutants.filter((mutant) => mutant !== text);
}

test.each(PASSING)('request %# fails with any one misspelt field or changed expected value', async (text) => {
  await until('the request passes', async () => (await run(text)).isMet, { lastSeen: () => reasons(text) });
  const mutants = mutantsOf(text);
  const passed: string[] = [];

  for (const mutant of mutants) if ((await run(mutant).catch(() => null))?.isMet) passed.push(mutant);

  expect(passed).toEqual([]);
  expect(mutants.length).toBeGreaterThan(50);
});

test('an expected sequence can be a part of a kept value', async () => {
  const steps = (field: string) => `jetlab: request
steps:
  - { subject: parcels.kept, keep: { first: ack } }
  - { subject: parcels.kept, options: { expectedLastSequence: {{first.${field}}} } }
  - { subject: parcels.kept, options: { expectedLastSubjectSequence: '{{first.seq}}' }, expect: { refused: 10071 } }`;

  expect(await reasons(steps('seq'))).toEqual([]);
  expect(await reasons(steps('stream'))).toEqual([expect.stringContaining('“PARCELS”, which is no sequence')]);
});

test('a variable can use one that is given after it', async () => {
  const file = requireValid('a', "jetlab: request\nvariables: { key: 'k-{{tenant}}' }\nsubject: a\nbody: '{{key}}'");

  const { variables } = await variablesOf(file, { variables: { tenant: 'acme' }, secrets: NO_SECRETS });

  expect(variables['key']).toBe('k-acme');
});

test('a time and a duration of Protobuf can be written as texts', async () => {
  const send = (body: string) => reasons(`jetlab: request\nsubject: stops\nbody: ${body}`);
  const { root } = protobuf.parse(
    'syntax = "proto3"; message T { int64 seconds = 1; int32 nanos = 2; } message Stop { T at = 1; T took = 2; }',
  );
  const type = root.lookupType('Stop');

  expect(await send('{ at: 1970-01-02T01:00:00.25+01:00, took: -1.5s }')).toEqual([]);
  expect(type.toObject(type.decode((await lastOn('stops'))?.data ?? new Uint8Array()), { longs: Number })).toEqual({
    at: { seconds: 86_400, nanos: 250e6 },
    took: { seconds: -1, nanos: -500e6 },
  });
  expect(await send('{ at: 2025-02-30T00:00:00Z }')).toEqual([expect.stringContaining('at must be a time such as')]);
});

test('a body that is one variable with fields is sent as Protobuf', async () => {
  expect(await reasons("jetlab: request\nsubject: stops\nvariables: { stop: { note: a } }\nbody: '{{stop}}'")).toEqual(
    [],
  );
});

test('a wrapper of Protobuf takes its plain value', async () => {
  const send = (body: string) => reasons(`jetlab: request\nsubject: stops\nbody: ${body}`);
  const sent = async (body: string) => {
    expect(await send(body)).toEqual([]);
    return (await lastOn('stops'))?.data;
  };

  expect(await sent('{ note: a, id: 1234567890123456789 }')).toEqual(
    await sent('{ note: { value: a }, id: { value: 1234567890123456789 } }'),
  );
  expect(await send('{ id: 1.5 }')).toEqual([expect.stringContaining('id must be of the type int64')]);
});

test('a key with a wildcard is not proved to be missing', async () => {
  const text = `jetlab: request\nsubject: parcels.p1\nexpect: { keys: [{ bucket: tracking, key: 'p*', exists: false }] }`;

  expect(await reasons(text)).toEqual([expect.stringContaining('tracking cannot have a key p*')]);
});

test('the subject of a key is not proved to be a missing key', async () => {
  const keys = '[{ bucket: tracking, key: $KV.tracking.p1, exists: false }]';

  expect(await reasons(`jetlab: request\nsubject: parcels.p1\nexpect: { keys: ${keys} }`)).toEqual([
    expect.stringContaining('is a subject, and no key'),
  ]);
});

test('a consumer that gets a second message a moment later has not got exactly one', async () => {
  const { host } = lab.core;
  const consumers = [{ stream: 'PARCELS', consumer: 'sorter', gets: 1 }];
  const expected = Expectation.parse({ consumers });
  const before = await positionsOf(host, expected);
  const send = () => run('jetlab: request\nsubject: parcels.twice');
  await send();
  await until('the consumer has the first message', async () => (await checksAfter(host, expected, before))[0]?.isMet);
  // Send a message after each call that reads the consumer, so that the order of reads and messages does not depend on
  // timing.
  const call: typeof host.call = async (name, input) => {
    const answer = await host.call(name, input);
    await send();
    return answer;
  };

  const [check] = await checksAfter({ ...host, call }, expected, before);

  expect(check?.isMet).toBe(false);
});

test.for([
  ['PER_SUBJECT', { max_msgs_per_subject: 1 }],
  ['FULL', { max_msgs: 1 }],
] as const)('a consumer gets a message that takes the place of a waiting one in %s', async ([stream, limit]) => {
  const { host } = lab.core;
  await host.call('stream.create', { name: stream, subjects: [stream], ...limit });
  const manager = await lab.js.jetstreamManager();
  await manager.consumers.add(stream, { durable_name: 'c', ack_policy: 'explicit' });
  await lab.js.publish(stream, 'old');
  const expecting = (gets: number) =>
    Expectation.parse({ consumers: [{ stream, consumer: 'c', gets }], eventually: '1ms' });
  const before = await until('the old message is pending', async () => {
    const positions = await positionsOf(host, expecting(0));
    return positions.consumers[0]?.pending === 1 && positions;
  });
  await lab.js.publish(stream, 'new');

  const checks = await Promise.all([0, 1].map((gets) => checksAfter(host, expecting(gets), before)));

  expect(checks.flat().map(({ isMet }) => isMet)).toEqual([false, true]);
});

test('a stream that has deleted the message at once is not said to have got none', async () => {
  const { host } = lab.core;
  await host.call('stream.create', { name: 'UNWANTED', subjects: ['unwanted'], retention: 'interest' });
  const expected = Expectation.parse({ stored: [{ stream: 'UNWANTED', subject: 'unwanted' }], eventually: '1ms' });
  const before = await positionsOf(host, expected);
  const [none] = await checksAfter(host, expected, before);
  await lab.js.publish('unwanted');

  const [deleted] = await checksAfter(host, expected, before);

  expect(none).toMatchObject({ isMet: false, text: 'UNWANTED got no message on unwanted' });
  expect(deleted).toMatchObject({ isMet: false, text: expect.stringContaining('cannot check') as string });
});

test('the newest of many new messages is compared', async () => {
  const { host } = lab.core;
  const expecting = (body: number) =>
    Expectation.parse({ stored: [{ stream: 'PARCELS', subject: 'parcels.many', body }], eventually: '1ms' });
  const before = await positionsOf(host, expecting(0));
  await Promise.all(Array.from({ length: 501 }, (_, at) => lab.js.publish('parcels.many', String(at + 1))));

  const checks = await Promise.all([500, 501].map((body) => checksAfter(host, expecting(body), before)));

  expect(checks.flat().map(({ isMet, found }) => isMet || found)).toEqual([expect.stringContaining('got 501'), true]);
});

test('values arrive as they are written', async () => {
  await run(`jetlab: Request
variables: { customer: 9007199254740993, note: 'say "hi"' }
steps:
  - subject: parcels.numbers
    headers: { Api-Version: 1.10, Depot: 007 }
    body: { id: 1234567890123456789, zip: 01234, customer: {{customer}} }
  - { subject: parcels.text, body: '{"note":"{{note}}","customer":{{customer}}}' }`);

  const numbers = await lastOn('parcels.numbers');
  expect(numbers?.string()).toBe('{"id":1234567890123456789,"zip":"01234","customer":9007199254740993}');
  expect([numbers?.header.get('Api-Version'), numbers?.header.get('Depot')]).toEqual(['1.10', '007']);
  expect((await lastOn('parcels.text'))?.string()).toBe(String.raw`{"note":"say \"hi\"","customer":9007199254740993}`);
});

test('a body of fields is sent as the Protobuf type of its subject', async () => {
  const fields =
    '{ parcelId: p1, seq: 18446744073709551615, kind: OUT, steps: [-1, 2], parts: { a: { kg: 1.5, code: AQI=, is_wet: true } } }';
  expect(await reasons(`jetlab: request\nsubject: scans\nbody: ${fields}`)).toEqual([]);

  const type = protobuf.parse(PROTO).root.lookupType('Scan');
  const sent = type.decode((await lastOn('scans'))?.data ?? new Uint8Array());
  expect(type.toObject(sent, { longs: String, enums: String, bytes: String })).toEqual({
    parcelId: 'p1',
    seq: '18446744073709551615',
    kind: 'OUT',
    steps: [-1, 2],
    parts: { a: { kg: 1.5, code: 'AQI=', isWet: true } },
  });
  expect(await reasons('jetlab: request\nsubject: scans\nbody: { seq: -1, knid: IN }')).toEqual([
    'Jetlab cannot encode the body as Protobuf: seq must be of the type uint64; Scan has no field knid (the nearest is kind)',
  ]);
  expect(await reasons('jetlab: request\nsubject: scans\nbody: { parts: { a: { cm: 5, inch: 2 } } }')).toEqual([
    'Jetlab cannot encode the body as Protobuf: parts.a.inch is a second field of the oneof size',
  ]);
  expect(await reasons('jetlab: request\nsubject: scans\nbody: { parts: { a: { share: 1e60 } } }')).toEqual([
    'Jetlab cannot encode the body as Protobuf: parts.a.share must be of the type float',
  ]);
  expect(await reasons('jetlab: request\nsubject: scans\nbody: { parcel_id: a, parcelId: b }')).toEqual([
    'Jetlab cannot encode the body as Protobuf: parcelId and parcel_id are the same field, so write only one of them',
  ]);
  expect(
    await reasons('jetlab: request\nsubject: stops\nbody: { docks: { one: a }, open: { yes: b, true: c } }'),
  ).toEqual([
    'Jetlab cannot encode the body as Protobuf: the key one of docks must be of the type int32; the key yes of open must be of the type bool',
  ]);
});

test.for(['core', 'request'])('the options of a step are sent as headers with how: %s too', async (how) => {
  await using connection = await lab.core.connect(['n1']);
  const seen = connection.subscribe(`options.${how}`, { max: 1 })[Symbol.asyncIterator]().next();
  await connection.flush();
  const options = 'options: { messageId: a1, ttl: 5s, expectedLastSequence: 0 }';
  lab.write(`requests/${how}/1.yaml`, `jetlab: request\nsubject: options.${how}\nhow: ${how}\n${options}`);

  const run = lab.core.call('request.runFolder', { folder: `${how}/`, environment: null });
  const message = (await seen).value as Msg;
  message.respond('');
  await run;

  expect(Object.fromEntries(message.headers ?? [])).toEqual({
    'Nats-Msg-Id': ['a1'],
    'Nats-TTL': ['5s'],
    'Nats-Expected-Last-Sequence': ['0'],
  });
});

test('a folder passes kept values on, and runs or names each of its files', async () => {
  lab.write('requests/day/1.yaml', '  jetlab: request\n  subject: prices\n  how: request\n  keep: { id: answer.id }');
  lab.write('requests/day/2.yaml', '{ "jetlab": "request", "subject": "parcels.{{id}}", "bodyFile": "body.yaml" }');
  lab.write('requests/day/2b.yaml', 'jetlab: request\nvariables: { id: own }\nsubject: parcels.{{id}}');
  lab.write('requests/day/body.yaml', 'subject: Hello\nbody: a mail');
  lab.write('requests/day/notes.yaml', 'todo: more');
  const send = () => lab.core.call('request.runFolder', { folder: 'day/', environment: null });

  expect(await send()).toMatchObject({
    sent: [
      { outcome: { isMet: true } },
      { outcome: { steps: [{ subject: 'parcels.1234567890123456789' }] } },
      { outcome: { steps: [{ subject: 'parcels.own' }] } },
    ],
    others: ['day/notes.yaml'],
  });
  lab.write('requests/day/3.yaml', 'subject: parcels.x\nexpect: { stream: PARCELS }');
  const { sent } = await send();
  expect(sent).toHaveLength(4);
  expect(sent.find(({ file }) => file === 'day/3.yaml')?.outcome).toMatchObject({
    isMet: false,
    steps: [{ checks: [{ found: 'The file lacks the line jetlab: request' }] }],
  });
});

test('after a file has failed to keep a value, no later file sends the earlier one', async () => {
  lab.write('requests/stale/1.yaml', 'jetlab: request\nsubject: prices\nhow: request\nkeep: { id: answer.id }');
  lab.write('requests/stale/2.yaml', 'jetlab: request\nsubject: nobody\nhow: request\nkeep: { id: answer.id }');
  lab.write('requests/stale/3.yaml', 'jetlab: request\nsubject: parcels.cancel.{{id}}');

  const { sent } = await lab.core.call('request.runFolder', { folder: 'stale/', environment: null });

  expect(sent.map(({ outcome }) => outcome.isMet)).toEqual([true, false, false]);
  expect(sent[2]?.outcome.steps[0]?.result).toBeNull();
  expect(sent[2]?.outcome.steps.flatMap(failures)).toEqual([
    expect.stringContaining('There is no field id. The request 2 should have kept id, but failed.'),
  ]);
});

test('a value that could not be kept is not replaced by the generated field of its name', async () => {
  lab.write('requests/random/1.yaml', 'jetlab: request\nsubject: nobody\nhow: request\nkeep: { uuid: answer.id }');
  lab.write('requests/random/2.yaml', 'jetlab: request\nsubject: parcels.cancel.{{uuid}}');

  const { sent } = await lab.core.call('request.runFolder', { folder: 'random/', environment: null });

  expect(sent[1]?.outcome.steps.flatMap(failures)).toEqual([expect.stringContaining('should have kept uuid')]);
});

test('a kept null in a subject is no pass', async () => {
  lab.connection.subscribe('nulls', { max: 1, callback: (_, message) => void message.respond('{"id":null}') });
  await lab.connection.flush();

  const { steps } = await run(`jetlab: request
steps:
  - { subject: nulls, how: request, keep: { parcel: answer } }
  - { subject: 'parcels.{{parcel.id}}' }`);

  expect(steps[1]?.checks[0]).toMatchObject({ result: 'not-checked', found: 'parcel.id is null' });
});

test.each([
  ['"*"', "subject: 'parcels.{{id}}'"],
  ['{}', "subject: parcels.other, body: '{{id}}'"],
])('a kept %s, which fits other values too, is no pass', async (value, expected) => {
  lab.connection.subscribe('loose', { max: 1, callback: (_, message) => void message.respond(`{"id":${value}}`) });
  await lab.connection.flush();

  const { steps } = await run(`jetlab: request
steps:
  - { subject: loose, how: request, keep: { id: answer.id } }
  - { subject: parcels.other, body: { a: 1 }, expect: { stored: [{ stream: PARCELS, ${expected} }] } }`);

  expect(steps[1]?.checks.map(({ result }) => result)).toContain('not-checked');
});

test('variables are filled into the names of headers', async () => {
  const head = 'jetlab: request\nvariables: { k: ate }\n';

  await run(`${head}subject: parcels.named\nheaders: { 'D{{k}}': today }`);

  expect((await lastOn('parcels.named'))?.header.get('Date')).toBe('today');
  expect(await reasons(`${head}subject: prices\nhow: request\nexpect: { headers: { 'R{{k}}': 1.10 } }`)).toEqual([]);
});

test('a body that is not the Base64 that it claims to be is not sent', async () => {
  await expect(run("jetlab: request\nsubject: a\nencoding: base64\nbody: '{{n}}'")).rejects.toThrow('must be Base64');
});

test('a case has no runs of a request whose file is gone', async () => {
  const text = 'jetlab: request\nsubject: nobody\nhow: request';
  lab.write('requests/case/here.yaml', text);
  for (const path of ['case/here.yaml', 'case/gone.yaml'])
    await lab.core.call('request.run', { path, text, environment: null });

  const { failures: failed } = await lab.core.call('case.plan', { masks: [], withData: false, withRecording: false });

  expect(failed.map(({ path }) => path).filter((path) => path.startsWith('case/'))).toEqual(['case/here.yaml']);
});

test('neither a call of an endpoint nor an unsaved text counts as a run of the saved file', async () => {
  const [path, text] = ['own/get.yaml', 'jetlab: request\nsubject: nobody\nhow: request'];
  const other = { path, text: text.replace('nobody', 'prices'), environment: null };
  const plan = () => lab.core.call('case.plan', { masks: [], withData: false, withRecording: false });
  lab.write(`requests/${path}`, text);
  await lab.core.call('request.runFolder', { folder: 'own/', environment: null });
  const { version } = await lab.core.call('request.read', { path });

  const call = await lab.core.call('request.run', { ...other, callOf: { service: 'own', endpoint: 'get' } });
  expect(call.isMet).toBe(true);
  expect(lab.core.topic('request.outcomes', { path }).value).toMatchObject([{ isMet: false, version }]);

  await lab.core.call('request.run', other);
  expect((await plan()).failures.map((failure) => failure.path)).toContain(path);

  lab.write(`requests/${path}`, `${text}\nbody: new`);
  const changed = await plan();
  expect(changed.failures.map((failure) => failure.path)).not.toContain(path);
  expect(changed.notes.join()).toContain(`The last run of ${path} is left out`);
});

test('a key that is named by a value kept anew is not taken for the key of the earlier value', async () => {
  const text = `jetlab: request
variables: { id: p1 }
subject: prices
how: request
keep: { id: answer.id }
expect: { keys: [{ bucket: tracking, key: '{{id}}', exists: false }], eventually: 300ms }`;

  const { isMet, tookMs } = await run(text);

  // The key p1 exists, but the key named by the reply never did, so that key is watched for all of `eventually`.
  expect(isMet).toBe(true);
  expect(tookMs).toBeGreaterThanOrEqual(300);
});

test('the plan of a masked case says that counters lose their values', async () => {
  await lab.manager.streams.add({ name: 'VISITS', subjects: ['visits.>'], allow_msg_counter: true });

  const note = await until('the plan names the stream', async () => {
    const { notes } = await lab.core.call('case.plan', { masks: ['Trace'], withData: true, withRecording: false });
    return notes.find((one) => one.includes('VISITS'));
  });

  expect(note).toContain('lacks the values of the counters');
});

test.each(['{}', '{ a: {} }'])('a variable %s in an expectation makes its step partly checked', async (value) => {
  const expected = "expect: { stored: [{ stream: PARCELS, subject: parcels.p9, body: '{{e}}' }] }";

  const { steps } = await run(
    `jetlab: request\nvariables: { e: ${value} }\nsubject: parcels.p9\nbody: { a: { b: 1 } }\n${expected}`,
  );

  expect(JSON.stringify(steps)).toContain('fits others too');
});

test.each([
  ["{ a: 'Hello {{v}}' }", true],
  ["{ a: '{{v}}' }", false],
  [`'{"a": {{v}}}'`, false],
])('a variable without a value in the body %s is named: %s', async (body, isNamed) => {
  const { steps } = await run(`jetlab: request\nvariables: { v: null }\nsubject: parcels.p9\nbody: ${body}`);

  expect(JSON.stringify(steps).includes('v is null')).toBe(isNamed);
});
