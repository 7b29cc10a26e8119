import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const TOPIC_COMMANDS = [
  'kafka-topics --create --topic a.b ',
  'kafka-topics --topic a.b --create ',
  'kafka-topics --create --topic a.b --config ',
  'kafka-topics --create --topic a.b --config=',
  'rpk topic create a.b -c ',
  'rpk topic create a.b ',
];

test.each(TOPIC_COMMANDS)('an unknown value after %j is named', (command) => {
  for (const value of ['$MORE', '${MORE[@]}', '${MORE#x}', '$(more)'])
    expect(gapsOf(`${command}"${value}"\n`)).toContain(value);
});

test('a function passes on the rest of its arguments', () => {
  const script =
    'make() {\n  kafka-topics --create --topic "$1" "${@:2}"\n}\nmake a.b --config retention.ms=86400000\n';

  expect(read(script).design.subjects).toEqual([{ subject: 'a.b', keep: '1d' }]);
});

test.each([
  '@echo off\nkafka-topics.bat --create --topic a.b\n',
  'services:\n  a:\n    command: [kafka-topics, --create, --topic, a.b]\n',
])('finds the topic in %j', (text) => {
  expect(read(text).design.subjects).toEqual([{ subject: 'a.b' }]);
});

test.each(TOPIC_COMMANDS)('a retention after %j is taken or named, however it is written', (command) => {
  for (const option of ['', '-c', '-c=', '--config ', '-X '])
    for (const sign of ['=', ':', ' ', ' = ']) {
      const script = `${command}${option}retention.ms${sign}86400000\n`;
      const { subjects } = read(script).design;

      expect(subjects[0]?.keep === '1d' || subjects.length > 1 || gapsOf(script) !== '', script).toBe(true);
    }
});
