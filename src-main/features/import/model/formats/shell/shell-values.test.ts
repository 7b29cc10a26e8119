import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const streamsOf = (script: string) => read(script).design.streams;
const written = (content: object): string => `cat > c.json <<EOF\n${JSON.stringify(content)}\nEOF\n`;

test.each([
  'ALL="A B"\nfor s in $ALL; do nats stream add $s; done',
  'add() {\n  for s in $1; do nats stream add $s; done\n}\nadd "A B"',
  'ADD="nats -s here stream add"\n$ADD A\n${ADD} B',
])('a variable without quotes is split into words: %s', (script) => {
  expect(streamsOf(script).map(({ name }) => name)).toEqual(['A', 'B']);
});

test.each(['D="a b"\nnats stream add A --description "$D"', '$D = "a b"\nnats stream add A --description $D'])(
  'a variable in quotes or in PowerShell is one word: %s',
  (script) => {
    expect(streamsOf(script)).toMatchObject([{ description: 'a b' }]);
  },
);

test('a bucket takes the options in a variable', () => {
  expect(streamsOf('O="--replicas 3"\nnats kv add K $O')).toMatchObject([{ num_replicas: 3 }]);
});

test('options can stand before the stream of a consumer', () => {
  expect(read('nats consumer add --ack all --pull S C').design.consumers).toMatchObject([
    { stream: 'S', durable_name: 'C' },
  ]);
});

test('a push consumer has the ack policy that the nats command gives it', () => {
  expect(read('nats consumer add S C --target out --defaults').design.consumers).toMatchObject([
    { ack_policy: 'none' },
  ]);
});

test('a command reads its file as it was last written, and its own values win', () => {
  const first = `${written({ name: 'X', subjects: ['a'] })}nats stream add A --config c.json --replicas 3\n`;
  const second = `${written({ name: 'B', subjects: ['b'] })}nats stream add --config=c.json`;

  expect(streamsOf(first + second)).toEqual([
    { name: 'A', subjects: ['a'], num_replicas: 3 },
    { name: 'B', subjects: ['b'] },
  ]);
});

test('a consumer keeps its name if its file is missing', () => {
  expect(read('nats consumer add S C --config c.json').design.consumers).toEqual([{ stream: 'S', durable_name: 'C' }]);
});

test('topics and settings can stand anywhere in a command', () => {
  expect(read('rpk topic create a -p 3 b --topic-config=retention.ms=60000').design.subjects).toEqual([
    { subject: 'a', keep: '1m' },
    { subject: 'b', keep: '1m' },
  ]);
});

test.each([
  ['nats stream add A --source "$FROM"', 'cannot work out $FROM'],
  ['nats stream add A --replicas ${1:-3}', 'Argument 1'],
  ['nats stream add A\nnats consumer add A --pull', 'Jetlab finds no name of the consumer'],
  ['nats stream add A --max-age ${USER_MAX_AGE:-1h}', 'USER_MAX_AGE'],
  ['nats stream add A --config c.json --max-age 1h', '--max-age'],
  [`${written({ replicas: 3 })}nats stream add A --config c.json`, 'replicas in its file'],
  [
    `if a; then\n${written({ max_msgs: 1 })}else\n${written({})}fi\nnats stream add A --config c.json`,
    'a condition may change',
  ],
  ['nats kv add K $MORE', '$MORE'],
  ['nats kv add a.b', 'name of a bucket'],
  ['nats object add O --history 5', '--history'],
  ['kafka-topics --create --topic $T', 'what $T is'],
  ['kafka-topics --create --topic ${ENV}.a', 'placeholder'],
  ['kafka-topics --create --topic a $MORE', '$MORE'],
  ['kafka-topics --create --topic a --config retention.ms=$R', 'retention.ms $R'],
  ['kafka-topics --create --topic a --config cleanup.policy=$P', 'cleanup.policy $P'],
  ['kafka-topics --create --topic a --config cleanup.policy=compact --config retention.ms=5', 'retention.ms 5'],
  ['Topic: a\tPartitionCount: 3\tConfigs: retention.bytes=5', 'PartitionCount, retention.bytes'],
])('the account of %j names %j', (script, named) => {
  expect(gapsOf(script)).toContain(named);
});

test('in a Compose file, $$ is the $ of the shell', () => {
  const script = 'for s in A B; do nats stream add $$s --max-age $${AGE:-1h}; done';

  expect(streamsOf(`services:\n  init:\n    command: [sh, -c, '${script}']\n`)).toMatchObject([
    { name: 'A', max_age: 3600e9 },
    { name: 'B', max_age: 3600e9 },
  ]);
});

test('a configuration of the server that a script writes is read too', () => {
  const script = 'cat > n.conf <<EOF\naccounts: {\n  APP: { users: [{ user: shop }] }\n}\nEOF\nnats stream add A\n';

  expect(streamsOf(script)).toMatchObject([{ name: 'A' }]);
  expect(read(script).lines).toContainEqual(expect.objectContaining({ is: 'role', became: 'shop', line: 3 }));
});

test.each([
  'f() { set -- "$@" --replicas 3; nats stream add "$@"; }\nf A',
  'R=3\nexport R=1 N=$R\nnats stream add A --replicas $N',
  "nats stream add $'A' --replicas 3",
  'export R=3 OTHER\nnats stream add A --replicas $R',
  '$ nats stream add A \\\n> --replicas=3',
])('a stream gets its 3 replicas from: %s', (script) => {
  expect(streamsOf(script)).toMatchObject([{ name: 'A', num_replicas: 3 }]);
});

test.each([
  'set R=1\nset /a R=R*3\nnats stream add A --replicas %R%',
  '$r = 1 + 2\nnats stream add A --replicas $r',
  '$r = 1\n$r += 2\nnats stream add A --replicas $r',
  '$r = 1\nif ($prod) { $r = 3 }\nnats stream add A --replicas $r',
])('a value that PowerShell or a batch file computes is left out: %s', (script) => {
  expect(streamsOf(script)[0]).not.toHaveProperty('num_replicas');
});

test.each([
  ['X=1\ndeclare -n Y=X\nY=3\nnats stream add A --replicas $X', 'declare -n'],
  ['$r = 1\n$r, $x = 3, 4\nnats stream add A --replicas $r', 'commands of line 2'],
  ['R = 3\nnats stream add A --replicas $R', 'other commands: R'],
  ['nats consumer add A c --filter > --max-deliver=3', 'redirection'],
])('what the reader does not follow is named: %s', (script, words) => {
  expect(
    read(script)
      .remarks.map(({ text }) => text)
      .join(),
  ).toContain(words);
});

const EXPANSIONS = ['%%', '%', '#', '##', '//', ':-', ':?', ':='].flatMap((operator) =>
  ['|', ';', ' ', '>', ' && '].map((sign) => `\${E${operator}a${sign}b}`),
);

test.each([...EXPANSIONS, '$(cat E | head -1)', '`cat E|head -1`'])(
  'no operator inside %s ends its command',
  (expansion) => {
    const script = `nats stream add A --description ${expansion} --replicas 3`;

    expect(streamsOf(script)).toMatchObject([{ name: 'A', num_replicas: 3 }]);
    expect(gapsOf(script)).toMatch(/\bE\b/);
  },
);
