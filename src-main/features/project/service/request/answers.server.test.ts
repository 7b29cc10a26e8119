import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { junitText } from '../../model/request/junit.ts';
import { verdictOf } from '../../model/request/outcome.ts';
import { parseRequest, requireValid } from './parse-request.ts';
import { KeptValues } from './request-variables.ts';
import { runRequest } from './run-request.ts';
import { NO_SECRETS } from './secrets.ts';
import { parcelLab } from './testing/parcel-lab.ts';

const lab = forAllTests(parcelLab);
const reasons = (text: string) => lab.reasons(text);

test('a slow second answer is counted', async () => {
  const expecting = (count: number) => `jetlab: request\nsubject: quotes\nhow: request\nexpect: { answers: ${count} }`;

  expect(await Promise.all([1, 2].map((count) => reasons(expecting(count))))).toEqual([
    [expect.stringContaining('2 came')],
    [],
  ]);
});

test('the ack of a stream is no answer of a service, unless the file expects it', async () => {
  const request = 'jetlab: request\nsubject: parcels.price\nhow: request\n';

  expect(await reasons(request)).toEqual([expect.stringContaining('the ack of the stream PARCELS')]);
  expect(await reasons(`${request}expect: { answer: { stream: PARCELS } }`)).toEqual([]);
});

test('the ack of a stream is not counted among the answers of services', async () => {
  const expecting = (count: number) =>
    reasons(`jetlab: request\nsubject: parcels.asked\nhow: request\nexpect: { answers: ${count} }`);

  expect(await Promise.all([expecting(1), expecting(2)])).toEqual([
    [],
    [expect.stringContaining('1 came, beside the ack of a stream')],
  ]);
});

test.for([
  ['passes on the ack of its own publish', { stream: 'PARCELS', seq: 1, duplicate: false }],
  ['names a stream that does not exist', { stream: 'stdout', seq: 4 }],
] as const)('a service that %s is not taken for a stream', async ([, answer]) => {
  const gateway = lab.connection.subscribe('gateway', {
    callback: (_, asked) => void asked.respond(JSON.stringify(answer)),
  });
  await lab.connection.flush();
  const request = 'jetlab: request\nsubject: gateway\n';

  expect(await reasons(`${request}how: request`)).toEqual([]);
  expect(await reasons(`${request}how: request\ntimeout: 300ms\nexpect: { answers: 0 }`)).toEqual([
    expect.stringContaining('A service answered'),
  ]);
  expect(await reasons(request)).toEqual([expect.stringContaining('no stream of that name takes this subject')]);
  gateway.unsubscribe();
});

test('of two acks of one stream, one may be the answer of a service', async () => {
  const ack = JSON.stringify({ stream: 'PARCELS', seq: 1 });
  const gateway = lab.connection.subscribe('parcels.gateway', { callback: (_, asked) => void asked.respond(ack) });
  await lab.connection.flush();
  const text = 'jetlab: request\nsubject: parcels.gateway\nhow: request\ntimeout: 2s\nexpect: { answers: 0 }';

  expect(await reasons(text)).toEqual([expect.stringContaining('Jetlab cannot check whether a service answered')]);
  gateway.unsubscribe();
});

test('a status or an error header in another letter case is not checked, unless the file expects it', async () => {
  const lowerCase = headers();
  lowerCase.set('nats-service-error', 'down');
  const services = Object.entries({ status: headers(500, 'Internal'), lower: lowerCase }).map(([subject, headers]) =>
    lab.connection.subscribe(subject, { callback: (_, asked) => void asked.respond('', { headers }) }),
  );
  await lab.connection.flush();
  const verdict = async (subject: string, expected = '{}') =>
    verdictOf(await lab.run(`jetlab: request\nsubject: ${subject}\nhow: request\nexpect: ${expected}`));

  expect(await verdict('status')).toBe('partly checked');
  expect(await verdict('status', '{ error: 500 }')).toBe('as expected');
  expect(await verdict('status', '{ error: 50 }')).toBe('not as expected');
  expect(await verdict('lower')).toBe('partly checked');
  expect(await verdict('lower', '{ headers: { nats-service-error: down } }')).toBe('as expected');
  for (const service of services) service.unsubscribe();
});

test('a failure says that it compared the ack of a stream, and why the stream refused', async () => {
  const request = 'jetlab: request\nsubject: parcels.price\nhow: request\n';

  expect(await reasons(`${request}expect: { answer: { ok: true } }`)).toEqual([
    expect.stringContaining('the ack of PARCELS'),
  ]);
  expect(await reasons(`${request}options: { expectedLastSequence: 99999 }`)).toEqual([
    expect.stringContaining('wrong last sequence'),
  ]);
});

test('a body without a value gets a remark', () => {
  expect(parseRequest('jetlab: request\nsubject: a\nbody:\n')).toMatchObject({ remarks: [{ line: 3 }] });
});

test('an answer that would match anything later is not kept', async () => {
  const odd = lab.connection.subscribe('odd', { callback: (_, asked) => void asked.respond('{"id":"{{any}}"}') });
  await lab.connection.flush();

  expect(await reasons('jetlab: request\nsubject: odd\nhow: request\nkeep: { id: answer.id }')).toEqual([
    expect.stringContaining('Jetlab cannot keep id'),
  ]);
  odd.unsubscribe();
});

test('an empty variable is no reason of a refusal', async () => {
  const text = `jetlab: request\nvariables: { why: '' }\nsubject: parcels.p1\noptions: { expectedStream: OTHER }\n`;

  expect(await reasons(`${text}expect: { refused: '{{why}}' }`)).toEqual([expect.stringContaining('was not refused')]);
});

test('only the words of the server are the reason of its refusal', async () => {
  const text = 'jetlab: request\nsubject: parcels.size\noptions: { expectedLastSequence: 99999 }\n';
  const failed = (word: string) => reasons(`${text}expect: { refused: ${word} }`);

  expect(await failed('wrong last sequence')).toEqual([]);
  for (const word of ['size', 'server', 'message']) expect(await failed(word)).toHaveLength(1);
  expect(await reasons('jetlab: request\nsubject: too.large\nexpect: { refused: large }')).toHaveLength(1);
});

test('a step that expects no answer waits as long as eventually says', async () => {
  const late = lab.connection.subscribe('late', {
    callback: (_, asked) => void setTimeout(() => void asked.respond(), 400),
  });
  await lab.connection.flush();
  const text = 'jetlab: request\nsubject: late\nhow: request\ntimeout: 100ms\nexpect: { answers: 0, eventually: 3s }';

  expect(await reasons(text)).toEqual([expect.stringContaining('A service answered')]);
  late.unsubscribe();
});

test('a subject that nobody has is refused, but not for the reason of a stream', async () => {
  const request = 'jetlab: request\nsubject: parcles.p1\noptions: { expectedStream: OTHER }\n';

  expect(await reasons(`${request}expect: { refused: true }`)).toEqual([]);
  expect(await reasons('jetlab: request\nsubject: nobody\nhow: request\nexpect: { refused: true }')).toEqual([]);
  expect(await reasons(`${request}expect: { refused: No stream }`)).toEqual([]);
  for (const word of ['message', 'stream'])
    expect(await reasons(`${request}expect: { refused: ${word} }`)).toHaveLength(1);
  expect(await reasons(`${request.replace('parcles', 'parcels')}expect: { refused: true }`)).toEqual([]);
});

test('a core message has no time that could be expected', async () => {
  await expect(lab.run('jetlab: request\nsubject: a\nhow: core\nexpect: { within: 1s }')).rejects.toThrow(
    'no ack or answer',
  );
});

test('an expected error needs an error, also if its variable is empty', async () => {
  const text = `jetlab: request\nvariables: { code: '' }\nsubject: prices\nhow: request\nexpect: { error: '{{code}}' }`;

  expect(await reasons(text)).toEqual([expect.stringContaining('it sent no error')]);
});

test('an error of the JetStream API fails a request, unless the file expects it', async () => {
  const request = 'jetlab: request\nsubject: $JS.API.STREAM.INFO.NOPE\nhow: request\n';

  for (const expected of ['', "expect: { answer: '{{any}}' }", 'expect: { error: 10014 }'])
    expect(await reasons(request + expected)).toEqual([expect.stringContaining('404 10059 stream not found')]);
  for (const expected of ['error: 404', 'error: 10059', 'error: not found', 'answer: { error: { code: 404 } }'])
    expect(await reasons(`${request}expect: { ${expected} }`)).toEqual([]);
  expect(await reasons(request.replace('NOPE', 'PARCELS'))).toEqual([]);
});

test('an answer is awaited as long as within allows', async () => {
  const timeouts: number[] = [];
  const { host } = lab.core;
  const call: typeof host.call = (name, input) => {
    if (name === 'publish.send') timeouts.push((input as { timeoutMs: number }).timeoutMs);
    return host.call(name, input);
  };
  const options = { host: { ...host, call }, name: 'a', variables: {}, folder: '', secrets: NO_SECRETS };

  for (const more of ['', 'expect: { within: 20s }', 'timeout: 4s\nexpect: { within: 20s }'])
    await runRequest(requireValid('a', `jetlab: request\nsubject: prices\nhow: request\n${more}`), options);

  expect(timeouts).toEqual([5_000, 20_000, 4_000]);
});

test('the JUnit name of a step without a name is the same in each run', async () => {
  const outcome = await lab.run("jetlab: request\nsubject: 'parcels.{{uuid}}'");

  expect(junitText([{ file: 'a.yaml', outcome }])).toContain('name="parcels.{{uuid}}"');
});

test.for([
  ["{ a: '{{b}}', b: '{{a}}' }", 'The variables a and b need each other, so neither has a value.'],
  ["{ a: '{{a.items[0]}}' }", 'The variable a uses itself.'],
  ["{ a: 'x{{a}}' }", 'The variable a uses itself.'],
])('the variables %s are named as a circle', async ([variables, text]) => {
  expect(await reasons(`jetlab: request\nvariables: ${variables}\nsubject: parcels.a\nbody: '{{a}}'`)).toEqual([
    `Jetlab cannot fill in a field: ${text}`,
  ]);
});

test('a binary answer cannot be kept, and a header with a dot can', async () => {
  lab.connection.subscribe('bytes', {
    callback: (_, message) =>
      void message.respond(Uint8Array.of(8, 150, 1), message.headers && { headers: message.headers }),
  });
  await lab.connection.flush();
  const head = 'jetlab: request\nsubject: bytes\nhow: request\nheaders: { app.version: 1 }\n';

  expect(await reasons(`${head}keep: { a: answer }`)).toEqual(['Jetlab cannot keep a: the answer is no text']);
  expect(await reasons(`${head}keep: { a: headers.app.version }`)).toEqual([]);
});

test.for(['uuid', 'hex 8', 'int 1 1000000'])('{{%s}} can be expected only through a variable', async (field) => {
  const request = (key: string, exists: boolean) =>
    `jetlab: request\nvariables: { id: '{{${field}}}' }\nsubject: $KV.tracking.{{${key}}}\nbody: x\n` +
    `expect: { keys: [{ bucket: tracking, key: '{{${key}}}', exists: ${exists} }] }`;

  expect(await reasons(request(field, false))).toEqual([expect.stringContaining('Put it into a variable')]);
  expect(await reasons(request('id', true))).toEqual([]);
});

// This test is the last, because the streams elect new leaders after it.
test('silence proves nothing if the servers do not respond', async () => {
  const text = 'jetlab: request\nsubject: prices\nhow: request\ntimeout: 300ms\nexpect: { answers: 0 }';
  await reasons(text);
  const nodes = ['n1', 'n2', 'n3'] as const;
  for (const node of nodes) await lab.core.call('node.pause', { node });

  const seen = await reasons(text);
  for (const node of nodes) await lab.core.call('node.resume', { node });

  expect(seen).toEqual([expect.stringContaining('Jetlab cannot check whether a service answered')]);
});

test('a variable that is named any cannot pass for its value', async () => {
  const request = 'jetlab: request\nsubject: quotes\nhow: request\nvariables: { any: 1 }\nexpect: { answer: {{any}} }';

  expect(await reasons(request)).toEqual([expect.stringContaining('Rename the variable any')]);
});

test('a wildcard that an earlier file has kept makes an expected subject not checked', async () => {
  const kept = new KeptValues();
  kept.values['id'] = '*';
  const file = requireValid(
    'a',
    "jetlab: request\nsubject: parcels.7\nexpect: { stored: [{ stream: PARCELS, subject: 'parcels.{{id}}' }] }",
  );

  const outcome = await runRequest(file, {
    host: lab.core.host,
    name: 'a',
    variables: {},
    folder: '',
    secrets: NO_SECRETS,
    kept,
  });

  expect(JSON.stringify(outcome.steps)).toContain('* fits others too');
});

test('a step that replaces a value which it has sent and expects is only partly checked', async () => {
  const text = `jetlab: request
variables: { n: none }
subject: parcels.again
headers: { N: '{{n}}' }
body: PARCELS
keep: { n: ack.stream }
expect: { stored: [{ stream: PARCELS, subject: parcels.again, body: '{{n}}' }] }`;
  const options = { host: lab.core.host, name: 'a', variables: {}, folder: '', secrets: NO_SECRETS };

  expect(verdictOf(await runRequest(requireValid('a', text), options))).toBe('partly checked');
});

test('the empty ack for a message of a batch is not taken as the answer of a service', async () => {
  const config = { name: 'BATCHES', subjects: ['batches'], allow_atomic: true };
  await lab.connection.request('$JS.API.STREAM.CREATE.BATCHES', JSON.stringify(config), { timeout: 15_000 });
  const sent = (how: string) =>
    reasons(
      `jetlab: request\nsubject: batches\nhow: ${how}\nheaders: { Nats-Batch-Id: ${how}, Nats-Batch-Sequence: 1 }\n`,
    );

  expect(await sent('request')).toEqual([expect.stringContaining('cannot check')]);
  expect(await sent('jetstream')).toEqual([expect.stringContaining('only at its commit')]);
});
