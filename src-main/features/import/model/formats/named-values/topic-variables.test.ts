import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const service = (field: string): string => `services:\n  broker:\n    image: a\n    ${field}\n`;

test.each([
  'environment: { KAFKA_CREATE_TOPICS: "a.b:1:1" }',
  'environment: [AUTO_CREATE_TOPICS=true, "KAFKA_CREATE_TOPICS=a.b:1:1"]',
  'env: [{ name: KAFKA_CREATE_TOPICS, value: "a.b:1:1" }]',
])('the topic in %j is taken, or named beside commands', (field) => {
  expect(read(service(field)).design.subjects).toEqual([{ subject: 'a.b' }]);
  expect(gapsOf(`${service(field)}  init:\n    command: kafka-topics --create --topic c.d`)).toMatch(/line 4: .*a\.b/);
});

test.each(['topic create a.b', '[topic, create, a.b]'])('an image can supply rpk for %j', (command) => {
  expect(read(service(`command: ${command}`)).design.subjects).toEqual([{ subject: 'a.b' }]);
});
