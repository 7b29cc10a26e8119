import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const DAY = 86_400e9;

test.each([
  '## Streams\n\n### LOANS\n- **Subjects**: `loan.*`, `fine.*`\n- **Storage**: file\n- **Retention**: 7 days',
  '## Stream LOANS\n\n- Subjects: loan.*, fine.*\n- Storage: file\n- Max age (days): 7',
  '## Stream: LOANS\n\nHolds the loans.\n\n**Subjects:** `loan.*`, `fine.*`\n**Storage:** File\n**Max age:** 168h',
  '## Streams\n\n- **LOANS**\n  - Subjects:\n    - `loan.*`\n    - `fine.*`\n  - Storage: file\n  - max_age_hours: 168',
  '## The `LOANS` stream\n\n| Setting | Value |\n|---|---|\n| Subjects | `loan.*`, `fine.*` |\n| Storage | file |\n| Max age | 7d |',
  'Streams\n-------\n\nName: LOANS\nSubjects: loan.*, fine.*\nStorage: file\nMax age: 7d\n\n```sh\nnats kv add K\n```',
])('takes the stream that %j describes', (page) => {
  expect(read(`# Set-up\n\n${page}\n`).design.streams.at(-1)).toEqual({
    name: 'LOANS',
    subjects: ['loan.*', 'fine.*'],
    storage: 'file',
    max_age: 7 * DAY,
  });
});

const STREAMS = '# Set-up\n\n## Stream A\n\n- Subjects: `a.>`\n\n## Stream B\n\n- Subjects: `b.>`\n\n';
const SETTINGS = '- Filter: `b.late`\n- Ack wait (ms): 1500\n- Max deliver: 5\n';

test.each([`### Consumer mailer\n\n${SETTINGS}`, `## Consumers\n\n### mailer\n\n- Stream: B\n${SETTINGS}`])(
  'takes the consumer of %j',
  (section) => {
    expect(read(STREAMS + section).design.consumers).toEqual([
      { stream: 'B', durable_name: 'mailer', filter_subject: 'b.late', ack_wait: 1.5e9, max_deliver: 5 },
    ]);
  },
);

test.each([
  [`## Consumer mailer\n\n${SETTINGS}`, 'consumer mailer. Jetlab finds no stream'],
  ['## Stream COPY\n\n- Mirror: A\n- Storage: file', 'stream COPY. Jetlab finds no subjects'],
  ['```go\njs.CreateStream(ctx, config)\n```', 'The program creates streams'],
  ["Never run `nats stream add SCRATCH --subjects 's.>'`.", 'stream add SCRATCH stands in a sentence'],
])('names what %j describes as left out', (section, words) => {
  expect(read(STREAMS + section).design.streams).toHaveLength(2);
  expect(gapsOf(STREAMS + section)).toContain(words);
});

test.each([
  '1. ```sh\n   nats stream add A --subjects a\n   ```\n2. Not this: nats stream add X --subjects x\n3. ```sh\n   nats stream add B --subjects b\n   ```',
  'Create it:\n\n    nats stream add A --subjects a\n\nThen:\n\n> ```sh\n> nats stream add B --subjects b\n> ```',
  "```console\n$ nats stream add A --subjects a\nStream A was created (it's empty)\n$ nats stream add B \\\n> --subjects b\n```",
])('finds the code blocks of %j', (text) => {
  expect(read(`# Streams\n\n${text}\n`).design.streams).toMatchObject([{ name: 'A' }, { name: 'B' }]);
});

test.each(['max_age_seconds": 604800', 'maxAgeMs": 604800000', 'retention_days": 7', 'MaxAgeInHours": "168"'])(
  'takes the unit of "%s',
  (field) => {
    const json = `{ "streams": [{ "name": "A", "subjects": ["a.>"], "${field} }] }`;

    expect(read(json).design.streams).toEqual([{ name: 'A', subjects: ['a.>'], max_age: 7 * DAY }]);
  },
);

test.each([
  [
    '# Set-up\n\n## Stream A\n\n- Subjects: `a.>`\n- **Consumers:** `billing`, `shipping`',
    'consumer billing, consumer shipping',
  ],
  ['# Streams\n\n- **ORDERS**: `orders.>`, kept for 7 days\n\nIt publishes `orders.new`.', 'stream ORDERS'],
  [
    '# Bus\n\nPublishes `a.b`.\n\n```yaml\nnats:\n  stream: events\n  consumer_durable: worker\n```',
    'stream events (line 7), consumer worker',
  ],
  ['stream: { name: A, subjects: [a.>] }\nconsumer: { durable_name: w, ack_wait: 60s }', 'consumer w'],
])('what %j only names is missing by its name', (text, names) => {
  expect(gapsOf(text)).toContain(`no description that it can read of ${names}`);
});

test('takes the settings in a block of plain text, without what stands in brackets', () => {
  const streams = ['A', 'B', 'C'].map(
    (name) => `Stream: ${name}\n  Subjects: ${name}.x\n  MaxAge: 7 days (168 hours)\n`,
  );

  const { design } = read(
    `# Design\n\n~~~\n${streams.join('\n')}\nConsumer: shipper\n  Stream: B\n  AckWait: 30s\n~~~`,
  );

  expect(design.streams).toMatchObject(['A', 'B', 'C'].map((name) => ({ name, max_age: 7 * DAY })));
  expect(design.consumers).toEqual([{ stream: 'B', durable_name: 'shipper', ack_wait: 30e9 }]);
});
