import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

const gapsBeside = (field: string): string =>
  gapsOf(`services:\n  init:\n    command: nats stream add A --subjects a --defaults\n  other:\n    ${field}\n`);

test.each([
  'command: kafkactl create topic a.b',
  'command: [python, create_streams.py]',
  'command: [python, create_streams.py, "nats://nats:4222"]',
  'command: [python, create_streams.py, --host, nats]',
  'command: sh -c "sleep 3; /init/all.sh"',
  'environment: { NATS_SUBJECT_ORDERS: a.b }',
  'environment: [STREAMS=B]',
  'command: [python, /nats/create_streams.py]',
  'x-consumers: [{ name: c }]',
  'topics.txt: "a.b\\na.c"',
])('%j is named beside commands', (field) => {
  expect(gapsBeside(field)).toContain('Left out, line 5');
});

test.each([
  'command: [-js, --jetstream]',
  'command: npm start',
  'labels: { run: shop-nats }',
  'labels: { run: add-streams }',
  'command: rpk topic list',
  'environment: [OFFSETS_TOPIC_REPLICAS=1]',
])('%j needs no remark', (field) => {
  expect(gapsBeside(field)).toBe('');
});
