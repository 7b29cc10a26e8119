import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { caseCount } from '#broker/testing/case-count.ts';
import { read } from '../testing/read-import.ts';

/*
 * Tests that an import drops nothing silently: each cell, field and line of a generated file must end up in the design
 * or be named in a remark. Every value in a file is unique, so that the test can find it again.
 */

interface Column {
  titles: string[];
  /**
   * Returns the cell's text for a row, and the text that the design's JSON must contain for that cell. The second text
   * is empty if the cell is not imported.
   */
  cell: (row: number) => [written: string, kept: string];
}

const COLUMNS: Column[] = [
  { titles: ['Owner', 'Team', 'Responsible'], cell: (row) => [`Team ${row}x`, `Team ${row}x`] },
  { titles: ['Publisher', 'Producers', 'Published by', 'From', 'Sender'], cell: (row) => [`pub${row}`, `pub${row}`] },
  { titles: ['Subscribers', 'Consumer', 'Used by', 'To', 'Receivers'], cell: (row) => [`sub${row}`, `sub${row}`] },
  { titles: ['Rate', 'Msg/s', 'Frequency'], cell: (row) => [`${(row + 1) * 7001}`, `"rate":${(row + 1) * 7001}`] },
  { titles: ['Messages per minute'], cell: (row) => [`${(row + 1) * 60}`, `"rate":${row + 1}`] },
  { titles: ['Payload size', 'Avg. size'], cell: (row) => [`${row + 3} kB`, `"size":${(row + 3) * 1000}`] },
  { titles: ['Retention', 'TTL', 'Max age'], cell: (row) => [`${row + 11} days`, `"keep":"${row + 11}d"`] },
  { titles: ['Description', 'Purpose', 'Notes'], cell: (row) => [`Says, what ${row}y`, `Says, what ${row}y`] },
  { titles: ['Ticket', 'Version', 'Schema file', 'Partitions'], cell: (row) => [`T-${row}`, ''] },
  { titles: ['Since', 'Doc', 'Status'], cell: (row) => [`v${row}.1`, ''] },
];

const table = fc.record({
  columns: fc
    .shuffledSubarray(COLUMNS)
    .chain((columns) =>
      fc.tuple(...columns.map((column) => fc.constantFrom(...column.titles).map((title) => ({ ...column, title })))),
    ),
  subject: fc.constantFrom('Subject', 'Topic', 'NATS subject', 'Event', 'Name of the event'),
  at: fc.nat(10),
  rows: fc.integer({ min: 1, max: 6 }),
  separator: fc.constantFrom(',', ';', '\t', '|'),
  lineEnd: fc.constantFrom('\n', '\r\n'),
  extras: fc.subarray(['title', 'group', 'total', 'blank']),
});

test('every cell of a table is in the design, or its column or line is named', async () => {
  await fc.assert(
    fc.property(table, ({ columns, subject, at, rows, separator, lineEnd, extras }) => {
      const place = Math.min(at, columns.length);
      const line = (first: string, others: readonly string[]): string[] => [
        ...others.slice(0, place),
        first,
        ...others.slice(place),
      ];
      const heads = line(
        subject,
        columns.map((column) => column.title),
      );
      const body = Array.from({ length: rows }, (_, row) =>
        line(
          `shop.event${row}.done`,
          columns.map((column) => column.cell(row)[0]),
        ),
      );
      const wide = heads.length > 1;
      const all = [
        ...(extras.includes('title') && separator !== '|' && wide
          ? [
              line(
                'Catalogue of 2031',
                columns.map(() => ''),
              ),
            ]
          : []),
        heads,
        ...(extras.includes('group') && wide
          ? [
              line(
                'Checkout',
                columns.map(() => ''),
              ),
            ]
          : []),
        ...(extras.includes('blank') && separator !== '|' ? [heads.map(() => '')] : []),
        ...body,
        ...(extras.includes('total') && wide
          ? [
              line(
                'Total',
                columns.map((_, i) => (i === 0 ? '4711' : '')),
              ),
            ]
          : []),
      ];
      const quoted = (cell: string): string => (cell.includes(separator) ? `"${cell}"` : cell);
      const text =
        separator === '|'
          ? all.flatMap((cells, i) => [
              `| ${cells.join(' | ')} |`,
              ...(i === 0 ? [`|${cells.map(() => '--|').join('')}`] : []),
            ])
          : all.map((cells) => cells.map(quoted).join(separator));

      const { design, notes, lines } = read(text.join(lineEnd));

      const kept = JSON.stringify(design);
      const said = [...notes, ...lines.flatMap((line) => [line.found, line.why])].join('\n');
      expect(design.subjects.map((subject) => subject.subject)).toEqual(body.map((_, row) => `shop.event${row}.done`));
      for (const { title, cell } of columns)
        for (const row of body.keys()) {
          const [, found] = cell(row);
          const isKept = found !== '' && kept.includes(found);
          if (!isKept) expect([title, text, said]).toEqual([title, text, expect.stringContaining(title) as string]);
        }
      if (all[0] !== heads) expect(said).toContain('Catalogue of 2031');
      if (all.some((cells) => cells.includes('Checkout'))) expect(said).toContain('Checkout');
      if (all.some((cells) => cells.includes('Total'))) expect(said).toContain('Total');
    }),
    { numRuns: caseCount(400) },
  );
});

const OPTIONS: [option: string, field: string, value: unknown][] = [
  ['--max-age 3d', 'max_age', 3 * 86_400e9],
  ['--max-msgs=77', 'max_msgs', 77],
  ['--max-bytes 5MB', 'max_bytes', 5 * 1024 ** 2],
  ['--replicas=3', 'num_replicas', 3],
  ['--storage memory', 'storage', 'memory'],
  ['--retention work', 'retention', 'workqueue'],
  ['--discard=new', 'discard', 'new'],
  ['--dupe-window 1m', 'duplicate_window', 60e9],
  ['--description "For the shop; and more"', 'description', 'For the shop; and more'],
];
const SHELLS = [
  (words: string[]) => words.join(' '),
  (words: string[]) => words.join(' \\\n    '),
  (words: string[]) => words.join(' `\r\n  '),
  (words: string[]) => `set -e\nif true; then\n  ${words.join(' ')} || exit 1\nfi`,
  (words: string[]) => `services:\n  a:\n    command: ["sh", "-c", ${JSON.stringify(words.join(' '))}]`,
  (words: string[]) => `kind: ConfigMap\ndata:\n  a.sh: |\n    ${words.join(' \\\n      ')}\n`,
];

test('every option of a command is in the stream, in any order and any file, or is named', async () => {
  const command = fc.record({
    options: fc.shuffledSubarray(OPTIONS),
    global: fc.constantFrom('', '-s nats://here:4222', '--context=prod', '--user a --password "b c"'),
    shell: fc.constantFrom(...SHELLS),
    at: fc.nat(9),
    unknown: fc.boolean(),
  });
  await fc.assert(
    fc.property(command, ({ options, global, shell, at, unknown }) => {
      const written = [...options.map(([option]) => option), '--subjects "a.>"', ...(unknown ? ['--colour=red'] : [])];
      written.splice(Math.min(at, written.length), 0, 'ORDERS');

      const { design, lines } = read(shell(['nats', ...(global === '' ? [] : [global]), 'stream add', ...written]));

      const known = Object.fromEntries(options.map(([, field, value]) => [field, value]));
      expect(design.streams).toEqual([{ allow_direct: true, name: 'ORDERS', subjects: ['a.>'], ...known }]);
      expect(lines.some(({ why }) => why.includes('colour'))).toBe(unknown);
    }),
    { numRuns: caseCount(3000) },
  );
});

const SETTINGS: [names: string[], written: unknown, field: string, value: unknown][] = [
  [['max_age', 'maxAge', 'ttl', 'MaxAge'], '3d', 'max_age', 3 * 86_400e9],
  [['replicas', 'num_replicas', 'Replicas'], 3, 'num_replicas', 3],
  [['max_bytes', 'maxBytes'], '5 MB', 'max_bytes', 5e6],
  [['storage', 'storageType'], 'Memory', 'storage', 'memory'],
  [['retention', 'retentionPolicy'], 'work_queue', 'retention', 'workqueue'],
  [['colour', 'x-owner'], 'value99', '', null],
];

test('every field of the streams of a project is in the design, or is named', async () => {
  const settings = fc
    .shuffledSubarray(SETTINGS)
    .chain((some) => fc.tuple(...some.map((item) => fc.constantFrom(...item[0]).map((name) => ({ name, one: item })))));
  await fc.assert(
    fc.property(settings, fc.boolean(), fc.boolean(), (some, isByName, isJson) => {
      const config = { subjects: ['a.>'], ...Object.fromEntries(some.map(({ name, one }) => [name, one[1]])) };
      const streams = isByName ? { ORDERS: config } : [{ name: 'ORDERS', ...config }];
      const document = { app: { streams } };

      const { design, lines } = read(isJson ? JSON.stringify(document) : stringify(document));

      const known = some.flatMap(({ one: [, , field, value] }) => (field === '' ? [] : [[field, value] as const]));
      expect(design.streams).toEqual([{ name: 'ORDERS', subjects: ['a.>'], ...Object.fromEntries(known) }]);
      for (const { name, one } of some) if (one[2] === '') expect(lines[0]?.why).toContain(name);
    }),
    { numRuns: caseCount(300) },
  );
});

test('every other field of an AsyncAPI document, a resource or a configuration is named by its path', async () => {
  const word = fc.stringMatching(/^[a-z]{3,8}$/).map((text) => `x${text}`);
  await fc.assert(
    fc.property(word, fc.nat(3), (name, at) => {
      const asyncapi = {
        asyncapi: '3.0.0',
        info: { title: 'a' },
        channels: { c: { address: 'a.b', messages: { m: { payload: {} } } } },
      };
      const texts = [
        { ...asyncapi, [name]: 1 },
        { ...asyncapi, info: { title: 'a', [name]: { deep: 1 } } },
        { ...asyncapi, channels: { c: { ...asyncapi.channels.c, [name]: [1] } } },
        { kind: 'KafkaTopic', apiVersion: 'kafka.strimzi.io/v1', metadata: { name: 'a.b' }, spec: { [name]: 1 } },
      ].map((item) => JSON.stringify(item));
      const text = texts[at] ?? '';

      expect(read(text).notes.join(' ')).toMatch(new RegExp(`left out these fields: (?:\\S+, )*(?:\\S+\\.)?${name}`));
      expect(read(`authorization { user: a, ${name}: 1 }`).notes.join(' ')).toContain(`authorization.${name}`);
    }),
    { numRuns: caseCount(60) },
  );
});
