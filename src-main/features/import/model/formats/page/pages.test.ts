import { expect, test } from 'vitest';
import { consumerName } from '#features/design/model/document.ts';
import { importFiles } from '../../files/files.ts';
import { importDesign } from '../../index.ts';
import { notesOf } from '../../remarks/account.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

test('takes the tables, commands and configurations of a page, and names the rest', () => {
  const { design, notes, lines } = read(`# Events

| Subject | Producer | Consumers |
|--|--|--|
| \`orders.{id}.paid\` | \`till\` | \`billing\`, \`stock\` |
| \`orders.open\` | shop / till (see wiki) | internal/billing/main.go:12 |

| Stream | Subjects | Retention |
|--|--|--|
| ORDERS | \`orders.>\` | Limits-based (default) |

| Parameter | Default |
|--|--|
| config.port | 4222 |

\`\`\`sh
nats con add ORDERS billing --filter orders.open --pull
\`\`\`

\`\`\`json
{ "name": "STOCK", "subjects": ["stock.>"], "storage": "file" }
\`\`\`

The end.
`);

  expect(design.subjects).toEqual([
    { subject: 'orders.{id}.paid', publishers: ['till'], subscribers: ['billing', 'stock'] },
    { subject: 'orders.open', publishers: ['shop', 'till'] },
    { subject: 'stock.>' },
  ]);
  expect(design.streams.map((stream) => stream.name)).toEqual(['ORDERS', 'STOCK']);
  expect(design.consumers.map((consumer) => `${consumer.stream}/${consumerName(consumer)}`)).toEqual([
    'ORDERS/billing',
  ]);
  expect(lines.find((line) => line.line === 6)?.why).toBe(
    'Producer: left out see wiki. Consumers: left out internal/billing/main.go:12.',
  );
  expect(lines.find((line) => line.line === 12)).toMatchObject({ is: 'left out', found: 'Parameter | Default' });
  expect(notes.at(-1)).toBe('Jetlab took nothing from these lines: 1, 24.');
});

test('does not take marks and numbers for names', () => {
  expect(
    read('# A\n\n| Topic |\n|--|\n| a.b |\n\n| Seconds per topic | Time per event |\n|--|--|\n| ~0.5 | ~1.7 |\n').design
      .subjects,
  ).toEqual([{ subject: 'a.b' }]);
  expect(
    importDesign('# Modes\n\n| Mode | Streams | Consumers |\n|--|--|--|\n| old | ✅ | ✅ |\n', 'x').imported,
  ).toBeNull();
});

test('opens an EventCatalog: channels, messages, and the services that use them', async () => {
  const page = (fields: string): string => `---\n${fields}\n---\n\n## Overview\n<NodeGraph />\n`;
  const files = Object.entries({
    'channels/orders/index.mdx': page(
      'id: orders\nversion: 1.0.0\naddress: orders.{env}.events\nparameters:\n  env: { enum: [dev, prod] }\nprotocols: [nats]',
    ),
    'services/Shop/index.mdx': page(
      'id: shop\nname: Shop\nversion: 1.0.0\nsends:\n  - { id: paid }\nreceives:\n  - { id: cancel, from: [{ id: orders }] }',
    ),
    'services/Shop/events/Paid/index.mdx': page(
      'id: paid\nversion: 2.0.0\nsummary: Paid in full\nowners: [till]\nchannels: [{ id: orders }]',
    ),
    'services/Shop/events/Paid/versioned/1.0.0/index.mdx': page('id: paid\nversion: 1.0.0'),
    'services/Shop/commands/Refund/index.mdx': page('id: refund\nversion: 1.0.0'),
  }).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));

  const { imported } = await importFiles(files, 'shop', null);

  expect(imported?.design.subjects).toEqual([
    {
      subject: 'orders.{env}.events',
      purpose: 'Paid in full',
      owner: 'till',
      kind: 'event',
      publishers: ['Shop'],
      subscribers: ['Shop'],
    },
    { subject: 'refund', kind: 'command' },
  ]);
  expect(imported?.design.placeholders).toEqual([{ name: 'env', type: 'enum', values: ['dev', 'prod'] }]);
  expect(notesOf(imported ?? { remarks: [] })).toEqual([
    'Jetlab left out these fields: channels.protocols.',
    expect.stringContaining('only the front matter of channels/orders/index.mdx'),
    'No channel gives an address for these, so their ids are subjects: refund.',
  ]);
});

test('names a template of a server configuration, and reads fields of NACK that are empty', () => {
  expect(
    importDesign('port: 4222\n{{- if .x }}\naccounts { A { users: [{{ .users }}] } }\n{{ end }}', 'x').fault,
  ).toMatch(/^Line 2, column 1: This is a template/);
  expect(
    read(
      'apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nmetadata: { name: a }\nspec: { name: A, subjects: [a], storage: file, maxAge: "" }\n',
    ).design.streams,
  ).toMatchObject([{ name: 'A', subjects: ['a'] }]);
});

test.each([
  (age: number) => `nats stream add A --subjects a --max-age ${age}h`,
  (age: number) => JSON.stringify({ name: 'A', subjects: ['a'], max_age: age * 3_600e9 }),
])('names a stream that a later block of a page defines otherwise', (block) => {
  const page = (...ages: number[]) => ages.map((age) => `Run it:\n\n\`\`\`\n${block(age)}\n\`\`\`\n`).join('\n');

  expect(gapsOf(page(1, 2))).toMatch(/A more than once|stream A too/);
  expect(gapsOf(page(1, 1))).not.toMatch(/more than once|stream A too/);
});

test('a page gives its Kafka topics, and the reason for which a NACK resource is left out', () => {
  const block = (group: string, kind: string, spec: string) =>
    `\`\`\`yaml\napiVersion: ${group}/v1beta2\nkind: ${kind}\nmetadata: { name: a.b }\nspec: { ${spec} }\n\`\`\`\n`;
  const page = `# Setup\n\n${block('kafka.strimzi.io', 'KafkaTopic', '')}\n${block('jetstream.nats.io', 'Stream', 'name: A, duplicates: 1m')}`;

  expect(read(page).design.subjects).toMatchObject([{ subject: 'a.b' }]);
  expect(gapsOf(page)).toContain('duplicates: Jetlab does not know');
});
