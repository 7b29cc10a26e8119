import { expect, test } from 'vitest';
import { consumerName } from '#features/design/model/document.ts';
import { read } from '../../testing/read-import.ts';

const STREAM = [{ name: 'ORDERS', subjects: ['orders.>'], max_age: 7 * 86_400e9, allow_direct: true }];
const OPTIONS = '--subjects "orders.>" --max-age 7d --defaults';

test.each([
  ['a server before the command', `nats -s nats://localhost:4222 stream add ORDERS ${OPTIONS}`],
  ['a context and a short name', `nats --context prod str add ORDERS ${OPTIONS}`],
  ['options in any order', `nats s new --defaults --max-age=7d ORDERS --subjects=orders.> --timeout 5s`],
  ['PowerShell', 'nats stream add ORDERS `\n  --subjects "orders.>" `\n  --max-age 7d --defaults'],
  ['a batch file', 'rem set up\r\nnats.exe stream add ORDERS ^\r\n  --subjects "orders.>" ^\r\n  --max-age 7d\r\n'],
  [
    'a function',
    `add() {\n  local name=$1\n  nats stream add "$name" --subjects "$2" --max-age "\${3:-7d}" || echo "it's there"\n}\nadd ORDERS 'orders.>'`,
  ],
  ['another command', `docker exec box sh -c 'sleep 1; nats stream add ORDERS ${OPTIONS}'`],
  ['Compose', `services:\n  setup:\n    image: nats-box\n    entrypoint: sh -c 'nats stream add ORDERS ${OPTIONS}'\n`],
  [
    'the words of a Compose command',
    'services:\n  setup:\n    command: [nats, stream, add, ORDERS, --subjects, orders.>, --max-age, 7d]\n',
  ],
  [
    'a ConfigMap',
    `apiVersion: v1\nkind: ConfigMap\ndata:\n  setup.sh: |\n    #!/bin/sh\n    nats stream add ORDERS \\\n      ${OPTIONS}\n`,
  ],
])('reads a stream from a command with %s', (_, text) => {
  expect(read(text).design.streams).toEqual(STREAM);
});

test('names the line of a command in a ConfigMap, and what the script does not set', () => {
  const { design, lines } = read(
    'kind: ConfigMap\ndata:\n  a.sh: |\n    echo\n    nats stream add $NAME --subjects a\n    nats stream add EU --subjects "$REGION.a,eu.b"\n',
  );

  expect(design.streams).toMatchObject([{ name: 'EU', subjects: ['*.a', 'eu.b'] }]);
  expect(lines.slice(0, 2)).toMatchObject([
    { line: 5, is: 'left out', why: 'Jetlab cannot work out what $NAME is.' },
    { line: 6, is: 'stream', why: expect.stringContaining('$REGION') as string },
  ]);
});

test('names each command that changes or deletes a configuration, with its line', () => {
  const { remarks } = read(
    [
      'nats stream add A --subjects a --max-age 1h',
      'nats -s localhost str edit A --max-age 30d -f',
      'docker exec nats nats stream edit A --replicas 3 -f',
      'nats consumer rm A old -f',
      'nats kv del settings colour',
    ].join('\n'),
  );

  expect(remarks.filter(({ kind }) => kind === 'left out')).toMatchObject([
    { line: 2, text: expect.stringContaining('does not follow nats stream edit') as string },
    { line: 3, text: expect.stringContaining('does not follow nats stream edit') as string },
    { line: 4, text: expect.stringContaining('does not follow nats consumer rm') as string },
    { line: 5, text: 'Jetlab left out the other commands: nats kv del.' },
  ]);
});

test('reads buckets and consumers from commands', () => {
  const { streams, consumers } = read(
    'nats kv add settings --history 5 --ttl 1h --replicas=3\nnats con add ORDERS billing --filter orders.paid --pull --defaults',
  ).design;

  expect(streams).toMatchObject([{ name: 'KV_settings', max_msgs_per_subject: 5, max_age: 3_600e9, num_replicas: 3 }]);
  expect(consumers.map((consumer) => [consumer.stream, consumerName(consumer), consumer.filter_subject])).toEqual([
    ['ORDERS', 'billing', 'orders.paid'],
  ]);
});

test('reads what nats stream info prints for people, and several answers in one file', () => {
  const printed = read(
    'Information for Stream ORDERS created 2026-02-01 10:00:00\n\n  Subjects: orders.*, stock.>\n  Replicas: 3\n  Storage: File\n\nOptions:\n\n  Retention: WorkQueue\n  Maximum Age: 7d0h0m0s\n  Allows Purge: false\n  Colour: red\n\nState:\n\n  Messages: 5\n',
  );
  const info = (name: string) => JSON.stringify({ config: { name, subjects: [name], storage: 'file' } }, null, 2);

  expect(printed.design.streams).toEqual([
    {
      name: 'ORDERS',
      subjects: ['orders.*', 'stock.>'],
      num_replicas: 3,
      retention: 'workqueue',
      storage: 'file',
      max_age: 7 * 86_400e9,
      deny_purge: true,
    },
  ]);
  expect(printed.lines[0]?.why).toBe('Left out: Colour red.');
  expect(read(`${info('A')}\n${info('B')}\n`).lines.map((line) => [line.line, line.became])).toEqual([
    [3, 'A'],
    [3, 'A'],
    [12, 'B'],
    [12, 'B'],
  ]);
});

test('reads the streams of a project, by name or in a list, with the names that it uses', () => {
  const byName =
    'shop:\n  streams:\n    ORDERS:\n      subjects: [orders.>]\n      replicas: 3\n      maxAge: 7d\n      colour: red\n      consumers:\n        billing: { filter: orders.paid, ackWait: 10s }\n';
  const listed = JSON.stringify([{ name: 'ORDERS', subjects: ['orders.>'], replicas: 3, max_age: '168h' }]);

  for (const text of [byName, listed])
    expect(read(text).design.streams).toEqual([
      { name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3, max_age: 7 * 86_400e9 },
    ]);
  expect(read(byName).design.consumers).toEqual([
    { stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.paid', ack_wait: 10e9 },
  ]);
  expect(read(byName).lines[0]).toMatchObject({ line: 3, why: 'Left out: colour.' });
});

test.each([
  'if [ -n "$F" ]; then cmd="nats consumer add ORDERS w"; fi\neval "$cmd"',
  'if [ -n "$F" ]; then cmd="nats consumer add ORDERS w"; fi\n$cmd',
])('says that a command which the script puts together is missing: %j', (script) => {
  const { remarks } = read(`nats stream add ORDERS ${OPTIONS}\n${script}\n`);

  expect(remarks).toContainEqual(
    expect.objectContaining({ line: 3, text: expect.stringContaining('cannot work out') }),
  );
});

test('names the words that an option takes', () => {
  const { lines } = read(`nats stream add ORDERS ${OPTIONS} --retention forever`);

  expect(JSON.stringify(lines)).toContain('not one of limits, interest, workq, work');
});

test.each([
  ['a.> b.>', ['a.>', 'b.>']],
  ['a.>, b.>', ['a.>', 'b.>']],
  ['{{ .Values.prefix }}.a $OTHER.b', ['*.a', '*.b']],
])('splits the subjects %j as the nats command does', (written, subjects) => {
  expect(read(`nats stream add A --subjects "${written}"`).design.streams).toMatchObject([{ subjects }]);
});

test.each([
  'nats stream add A --subjects a --max-bytes 1GB --max-msg-size 1MB --storage m',
  'nats kv add A --max-bucket-size 1GB --max-value-size 1MB --storage m',
])('reads sizes and storage as the nats command does: %s', (command) => {
  expect(read(command).design.streams).toMatchObject([
    { max_bytes: 2 ** 30, max_msg_size: 2 ** 20, storage: 'memory' },
  ]);
});

test.each(['>/dev/null', '2>/dev/null', '&>/dev/null'])('%s is no argument of a command', (redirection) => {
  expect(read(`nats stream add A --subjects a ${redirection}`).lines.filter(({ why }) => why !== '')).toEqual([]);
});

test.each([
  'nats stream add A --subjects a --storage file --retention limits --max-age 0s --max-msgs=-1 --replicas 1',
  'resource "jetstream_stream" "A" {\nname = "A"\nsubjects = ["a"]\nstorage = "file"\nretention = "limits"\nmax_age = 0\nmax_msgs = -1\nreplicas = 1\n}',
])('keeps a stated value that equals the default, so that it is compared with the cluster: %j', (text) => {
  const [stream] = read(text).design.streams;

  expect(stream).toMatchObject({ storage: 'file', retention: 'limits', max_age: 0, max_msgs: -1, num_replicas: 1 });
  for (const unstated of ['max_bytes', 'no_ack', 'discard']) expect(stream).not.toHaveProperty(unstated);
});

test.each([
  ['--pinned-groups g --pinned-ttl 3m', { priority_policy: 'pinned_client', priority_timeout: 180e9 }],
  ['--overflow-groups g', { priority_policy: 'overflow' }],
])('reads the priority policy of %s', (options, config) => {
  const { consumers } = read(`nats consumer add A c --pull ${options} --defaults\n`).design;

  expect(consumers).toMatchObject([{ priority_groups: ['g'], ...config }]);
});
