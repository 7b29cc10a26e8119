import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';
import { countAccount } from './account.ts';

const compose = (...lines: string[]) => ['services:\n  init:\n    command: >', ...lines].join('\n      ');
const add = (subject: string) => `nats stream add DLQ --subjects ${subject} --defaults`;

test('a repeated ignored field is named with all its lines', () => {
  const topics = ['a', 'b', 'c'].map((name) => `meta:\n  name: ${name}\n  cluster: x\nspec: { partitions: 1 }`);

  expect(gapsOf(topics.join('\n---\n'))).toMatch(/line 3: .*meta\.cluster \(lines 3, 8, 13\)/);
});

test('a dropped field does not read as a dropped stream', () => {
  expect(gapsOf(`${add('a')} --replicas "$R"`)).toContain('Left out, line 1: a detail of stream DLQ: replicas');
});

const config = { name: 'A', subjects: ['a'], retention: 'limits', storage: 'file' };

test.each([
  JSON.stringify({ config, state: { consumer_count: 3 } }),
  JSON.stringify({ ...config, consumers: [{ name: 'a' }, { name: 'b' }, { name: 'c' }] }),
  'streams:\n  - { name: A, subjects: [a], consumers: [a, b, c] }',
])('each lost consumer counts: %s', (text) => {
  expect(countAccount(read(text).account.filter((entry) => entry.text.includes('consumers')))).toContain('3 left out');
});

test.each([
  'kafka-topics --create --topic a.b --config cleanup.policy=compact,delete --config retention.ms=604800000',
  'Topic,Retention,cleanup.policy\na.b,7d,"compact,delete"\n',
])('a topic that is compacted and deletes keeps its retention: %s', (text) => {
  expect(read(text).design.subjects).toMatchObject([{ keep: '7d' }]);
  expect(gapsOf(text)).toContain('compact of the cleanup.policy');
});

test.each([
  [add("'$DLQ.>'"), '$DLQ.>'],
  [`S='$DLQ.>'\n${add('"$S"')}`, '$DLQ.>'],
  [compose(`sh -c "${add("'\\$$DLQ.>'")}"`), '$DLQ.>'],
  [compose(add("'$$DLQ.>'")), '$DLQ.>'],
  [`R=eu\n${add("'a.$R'")}`, 'a.$R'],
  [`R=eu\n${add('a.\\$R')}`, 'a.$R'],
  [add('"$DLQ.>"'), '*.>'],
  [compose(add("'$DLQ.>'")), '*.>'],
  [`sh -c "${add("'$DLQ.>'")}"`, '*.>'],
])('%s has the subject %s', (text, subject) => {
  expect(read(text).design.streams[0]?.subjects).toEqual([subject]);
});

test('each command of a folded text has its own line', () => {
  const text = compose(
    'sh -c "sleep 1 &&',
    'nats stream add $$X --defaults &&',
    'nats pub q.a hi;',
    'kafka-topics --create --topic a.b &&',
    'kafka-topics --create',
    '--topic c.d &&',
    'nats stream edit A -f"',
  );

  expect(read(text).lines.map(({ line }) => line)).toEqual([5, 7, 8]);
  expect(gapsOf(text)).toContain('line 6: Jetlab left out the other commands: nats pub q.a.');
  expect(gapsOf(text)).toContain('line 10: Jetlab does not follow nats stream edit');
});

test('each round of a loop counts, although the names are unknown', () => {
  const text = `${add('a')}\nfor C in a b c; do nats consumer add DLQ "$(name $C)" --pull --defaults; done`;

  expect(countAccount(read(text).account)).toContain('3 left out');
});

test('a retention that only one of two definitions of a topic has is assumed', () => {
  const create = 'kafka-topics --create --topic a.b';

  expect(gapsOf(`${create}\n${create} --config retention.ms=2000`)).toMatch(/Assumed, line 2: .*has keep 2s/);
});

test.each([
  'object Subjects {\n  const val SAVE = "$BASE.save"\n}',
  'a.b\n$BASE.save\n',
  'Subject,Owner\n$BASE.save,x\n',
])('a variable without braces is assumed, and no prefix of the server: %s', (text) => {
  expect(gapsOf(text)).toContain('Assumed, line 2: $BASE looks like a variable');
  expect(JSON.stringify(read(text).account)).not.toContain('its clients use');
});

test('a variable without braces in the subject of a stream is assumed', () => {
  expect(gapsOf('app:\n  streams: [{ name: A, subjects: [$ENV.a.>] }]')).toMatch(/Assumed, line 2: .*\$ENV/);
});
