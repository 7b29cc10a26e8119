import { describe, expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

describe('the nats command', () => {
  const stream = (options: string) => `nats stream add A --defaults ${options}`;
  const consumer = (options: string) => `nats consumer add A c --defaults ${options}`;
  const assetOf = (text: string) => read(text).design.consumers[0] ?? read(text).design.streams[0];

  test.each([
    [stream('--subjects a --max-age 1M'), { max_age: 30 * 86_400e9 }],
    [stream('--subjects a --max-age 1.1d'), { max_age: 26 * 3_600e9 }],
    [stream('--subjects a --tags ssd --tag eu'), { placement: { tags: ['ssd', 'eu'] } }],
    [stream(`--source '{"name":"B","opt_start_seq":5}'`), { sources: [{ name: 'B', opt_start_seq: 5 }] }],
    [stream(`--mirror '{"name":"B"}'`), { mirror: { name: 'B' } }],
    [consumer('--deliver next --max-outstanding 5 --wait=-1s'), { deliver_policy: 'new', max_ack_pending: 5 }],
    [consumer('--deliver last_per_subject'), { deliver_policy: 'last_per_subject', filter_subject: '>' }],
    [
      consumer('--backoff linear --backoff-steps 3 --backoff-min 1s --backoff-max 7s'),
      { backoff: [1e9, 3e9, 5e9], max_deliver: 4 },
    ],
  ])('%s is taken', (text, config) => {
    expect(assetOf(text)).toMatchObject(config);
    expect(gapsOf(text)).toBe('');
  });

  test.each([
    [consumer('--ack none --max-deliver 5'), 'max_deliver'],
    [consumer('--target t --max-waiting 5'), 'max_waiting'],
    [consumer('--pull --flow-control'), 'flow_control'],
    [consumer('--target t --replay original'), 'replay'],
    [stream('--max-bytes 1.5GB'), 'max.bytes'],
    [stream('--max-age 7days'), 'max.age'],
    [stream('--metadata team'), 'metadata'],
    ['nats kv add A --compress=false', 'compress'],
  ])('%s lacks what the command would not set, and says so', (text, field) => {
    expect(JSON.stringify(assetOf(text))).not.toMatch(new RegExp(`${field}(?!ion":"none)`));
    expect(gapsOf(text)).toMatch(new RegExp(field));
  });

  test.each([
    [stream('--replicas 1 --replicas 3'), 'the earlier --replicas'],
    [stream('--source B,C'), 'takes --source B,C as a list'],
    [stream('--tag a,b'), 'takes --tag a,b as a list'],
    ['nats stream add -j A --subjects a', 'stream A: the option -j'],
    [stream('--subjects "${USER_EVENTS:-users}.>"'), 'USER_EVENTS has its default, users.'],
    [`D=3\n${stream('--replicas ${R:-$D}')}`, 'R has its default, $D.'],
    [stream('--subjects "${PREFIX:-}a"'), 'PREFIX has its default, which is empty.'],
  ])('the account of %j has %j', (text, said) => {
    expect(gapsOf(text)).toContain(said);
  });

  test('a variable that the script sets does not take its default', () => {
    expect(read(`R=3\n${stream('--replicas ${R:-1}')}`).design.streams).toMatchObject([{ num_replicas: 3 }]);
  });

  test('a stream has the line of its own command, also in a chain and after its name was printed', () => {
    const text = 'echo B\nnats stream add A --subjects a && \\\n  nats stream add B --config b.json\n';

    expect(gapsOf(text)).toMatch(/^Assumed, line 3: .*\nLeft out, line 3: a detail of stream B/);
  });

  test('each command of a folded text has its own line', () => {
    const text = `services:\n  init:\n    command: >\n      sh -c "nats stream add A --subjects a &&\n      nats stream add B --subjects b &&\n      nats consumer add B c --pull"\n`;

    expect(read(text).lines.flatMap(({ is, line }) => (is === 'subject' ? [] : line))).toEqual([4, 5, 6]);
  });
});

describe('Terraform', () => {
  const consumer = (lines: string) =>
    `resource "jetstream_consumer" "c" {\nstream_id = "A"\ndurable_name = "c"\ndeliver_all = null\ndeliver_new = true\n${lines}\n}`;

  test('a number and a switch can be in quotes, and null is no value', () => {
    const text = consumer('ack_wait = "5"\nheaders_only = "true"');

    expect(read(text).design.consumers).toMatchObject([{ ack_wait: 5e9, headers_only: true, deliver_policy: 'new' }]);
    expect(gapsOf(text)).toBe('');
  });

  test.each([
    ['delivery_group = "g"', 'deliver_group'],
    ['backoff = 5', 'backoff'],
    ['backoff = ["1s"]', 'backoff'],
  ])('%s is left out', (line, field) => {
    expect(read(consumer(line)).design.consumers[0]).not.toHaveProperty(field);
    expect(gapsOf(consumer(line))).toContain(field);
  });
});

test.each([
  ['account: A', 'Left out, line 8: Jetlab left out these fields: spec.account.'],
  ['optStartSeq: 5', 'opt_start_seq, which NACK ignores with this deliver policy'],
  ['inactiveThreshold: 7d', 'Assumed, line 8: Jetlab takes inactiveThreshold 7d. NACK refuses it'],
])('the account of a consumer of NACK names %s', (line, said) => {
  const head = 'apiVersion: jetstream.nats.io/v1beta2\nkind: Consumer\nmetadata: { name: c }\n';

  expect(gapsOf(`${head}spec:\n  streamName: A\n  durableName: c\n  ackPolicy: none\n  ${line}\n`)).toContain(said);
});

test('the source of a bucket of NACK needs a name', () => {
  const text =
    'apiVersion: jetstream.nats.io/v1beta2\nkind: KeyValue\nspec: { bucket: k, sources: [{ optStartSeq: 1 }] }';

  expect(gapsOf(text)).toContain('sources of k is [{"optStartSeq":1}], but must be origins that each have a name');
});

describe('answers of a server', () => {
  const info = { name: 'A', created: '2025-01-01T00:00:00Z', config: { name: 'A', subjects: ['a'], max_age: 5e8 } };
  const jsz = (state: object) =>
    JSON.stringify({ account_details: [{ name: 'X', stream_detail: [{ ...info, state }] }] });

  test('a short max_age is in nanoseconds', () => {
    expect(read(jsz({})).design.streams).toMatchObject([{ max_age: 5e8 }]);
    expect(gapsOf(jsz({}))).toBe('');
  });

  test('what is only counted or named is missing', () => {
    const type = 'io.nats.jetstream.api.v1.stream_list_response';
    const list = gapsOf(JSON.stringify({ type, total: 300, streams: [info], missing: ['B'] }));

    expect(gapsOf(jsz({ consumer_count: 2 }))).toContain('A has 2 consumers, which the file lacks');
    expect(list).toContain('The list has 300 entries, and the file has 2 of them');
    expect(list).toContain('no configuration of B');
  });
});
