import { expect, test } from 'vitest';
import { read } from '../../testing/read-import.ts';

const PROGRAMS = [
  'class Subjects:\n    CREATED = NAME',
  '# Our topics\nclass Topics(str, Enum):\n    # Orders\n    CREATED = NAME',
  '@dataclass\nclass Topics:\n    created: str = NAME',
  'TOPIC_CREATED = NAME',
  'TOPIC_CREATED: str = NAME',
  'TOPIC_CREATED: Final[str] = NAME',
  'TOPICS = {\n    "created": NAME,\n}',
  'export const SUBJECT: string = NAME',
  'export const Subjects = {\n  created: NAME,\n} as const',
  'export const Subjects = { created: NAME }',
  'export enum Subjects {\n  Created = NAME,\n}',
  'export type Subject = NAME',
  'export type Subject =\n  | NAME;',
  'export default {\n  subjects: [NAME],\n}',
  'const subject = NAME;\nconst isOn = a\n  || b;',
  'await nc.publish(NAME, data)',
  'const val TOPIC: String = NAME',
  'object Topics {\n  val Created: String = NAME\n}',
  'enum Topics: String {\n  case created = NAME\n}',
  'public enum Topics {\n  CREATED(NAME);\n}',
  'pub const SUBJECT: &str = NAME;',
  'const (\n\tSubjectCreated = NAME\n)',
  '# frozen_string_literal: true\nmodule Topics\n  CREATED = NAME\nend',
  '<?php\nclass Topics {\n  const CREATED = NAME;\n}',
  '#pragma once\n#define TOPIC_CREATED NAME',
  'const char* topic = NAME;',
  'constexpr auto kTopic = NAME;',
  'defmodule Shop do\n  @topic NAME\nend',
];

test.each(
  PROGRAMS.flatMap((code) => ['"orders.created"', '"/orders/created"'].map((name) => code.replace('NAME', name))),
)('the program %j gives its subject', (code) => {
  expect(read(`${code}\n`).design.subjects.map(({ subject }) => subject)).toEqual(['orders.created']);
});

test('a path in another call is no topic', () => {
  const code = 'class Topics:\n    A = "/a/b"\n    text = open("/var/lib/state")\n';

  expect(read(code).design.subjects).toEqual([{ subject: 'a.b' }]);
});

test('a program that has only prefixes says so', () => {
  expect(() => read('package a\n\nconst SubjectPrefix = "shop.orders"\n')).toThrow(
    'Line 3: shop.orders. It looks like the beginning',
  );
});

test.each(['let n=1', 'type nats', 'python3 - <<X\nnc.publish("q.r", 1)\nX'])(
  'a script with %j is no program',
  (line) => {
    const script = `${line}\nnats stream add A --subjects "a.b" --defaults \\\n  || true\n`;

    expect(read(script).design.streams).toMatchObject([{ name: 'A' }]);
  },
);
