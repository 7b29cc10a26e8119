import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';

const ORDERS = fileURLToPath(new URL('../../../../resources/designs/orders.yaml', import.meta.url));

test('a design is checked, exported and imported without a lab', async () => {
  await using lab = await CliLab.make();
  const bad = join(lab.workspace, 'bad.yaml');
  writeFileSync(
    bad,
    'version: 1\nname: bad\n\nsubjects:\n  - subject: a.b\n    durability: loss-critical\n    kind: rumour\n  - subject: Events\n',
  );
  const broken = join(lab.workspace, 'broken.yaml');
  writeFileSync(broken, 'name: "x\nsubjects: [}');
  const latin = join(lab.workspace, 'latin.yaml');
  writeFileSync(latin, 'version: 1\nname: Läden\n', 'latin1');

  const [good, wrong, data, unreadable, none, exported, api, odd, foreign, missing, unnamed, mistaken] =
    await Promise.all([
      lab.run('design', 'lint', ORDERS),
      lab.run('design', 'lint', bad),
      lab.run('design', 'lint', bad, '--json'),
      lab.run('design', 'lint', broken),
      lab.run('design', 'diff', ORDERS),
      lab.run('design', 'export', ORDERS, '--as', 'design'),
      lab.run('design', 'export', ORDERS, '--as', 'asyncapi', '--out', join(lab.workspace, 'api.json')),
      lab.run('design', 'export', ORDERS, '--as', 'latin'),
      lab.run('design', 'lint', latin),
      lab.run('design', 'lint', join(lab.workspace, 'missing.yaml')),
      lab.run('design', 'export', ORDERS),
      lab.run('design', 'export', ORDERS, '--format', 'go'),
    ]);

  expect(good).toMatchObject({ code: 0, err: '', out: '9 subjects: 0 errors, 0 warnings, 0 notes.\n' });
  expect(wrong.code).toBe(10);
  expect(wrong.out.split('\n').map((line) => line.replace(bad, 'bad.yaml'))).toEqual([
    'bad.yaml:7:5: error kind: it must be event, command, request, or state, not "rumour"',
    'bad.yaml:5:5: error a.b is loss-critical, but no stream stores it. Subscribers that are not connected miss it. Possible fixes: Add stream A; Declare loss-tolerant. [critical-not-stored]',
    'bad.yaml:8:5: warning Events has only one token. [single-token]',
    'bad.yaml:8:5: note The first token Events does not name a domain. [generic-top]',
    '2 subjects: 2 errors, 1 warning, 1 note.',
    '',
  ]);
  expect(JSON.parse(data.out)).toMatchObject({
    findings: [{ rule: 'critical-not-stored', line: 5, fixes: ['Add stream A', 'Declare loss-tolerant'] }, {}, {}],
  });
  expect(unreadable).toMatchObject({ code: 1, out: '' });
  expect(unreadable.err).toContain('is not a valid Jetlab design. Line');
  expect(none.code).toBe(3);
  expect(exported.out).toBe(readFileSync(ORDERS, 'utf8'));
  expect(api.code).toBe(0);
  expect(odd.code).toBe(2);
  expect(foreign).toMatchObject({ code: 1, out: '' });
  expect(unnamed).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining("required option '--as <format>'") as string,
  });
  expect(mistaken).toMatchObject({
    code: 2,
    out: '',
    err: expect.stringContaining("unknown option '--format'") as string,
  });
  expect(foreign.err).toContain('latin.yaml is not UTF-8 text: line 2');
  expect(missing).toMatchObject({ code: 1, out: '' });
  expect(missing.err).toMatch(/^error Jetlab cannot read .*missing\.yaml: no such file/);
  const imported = await lab.run('design', 'import', join(lab.workspace, 'api.json'));
  expect(imported.out).toContain('- subject: orders.{region}.{orderId}.created');
});

test('imports files of other tools as designs, and refuses a file that is not one', async () => {
  await using lab = await CliLab.make();
  const file = (name: string, text: string): string => {
    writeFileSync(join(lab.workspace, name), text);
    return join(lab.workspace, name);
  };
  const out = join(lab.workspace, 'plan.yaml');
  const sheet = join(lab.workspace, 'topics.xlsx');
  writeFileSync(
    sheet,
    spreadsheet([
      ['Topic', 'Team'],
      ['orders.paid', 'billing'],
    ]),
  );

  const [table, spread, streams, prose] = await Promise.all([
    lab.run('design', 'import', file('topics.csv', 'Topic;Owner;Partitions\norders/paid;billing;3\n')),
    lab.run('design', 'import', sheet),
    lab.run(
      'design',
      'import',
      file('info.json', '{"config":{"name":"ORDERS","subjects":["orders.>"]}}'),
      '--out',
      out,
    ),
    lab.run('design', 'import', file('notes.txt', 'Call the shop tomorrow.\n')),
  ]);

  expect(table).toMatchObject({ code: 0, err: expect.stringContaining('left out the columns Partitions') as string });
  expect(table.out).toContain('name: topics\n');
  expect(table.out).toContain('- subject: orders.paid\n    owner: billing');
  expect(spread).toMatchObject({ code: 0, err: 'Spreadsheet: 1 subject.\n' });
  expect(spread.out).toContain('- subject: orders.paid\n    owner: billing');
  expect(streams).toMatchObject({ code: 0, err: 'JetStream configurations: 1 stream, 1 subject.\n' });
  expect(readFileSync(out, 'utf8')).toContain('- name: ORDERS');
  expect(prose).toMatchObject({ code: 1, out: '' });
  expect(prose.err).toContain('notes.txt. Jetlab finds nothing to import in it. It reads AsyncAPI');
});

test('an import names a setting that it has lost, and --strict ends with 10', async () => {
  await using lab = await CliLab.make();
  const script = join(lab.workspace, 'streams.sh');
  writeFileSync(script, '#!/bin/sh\nnats stream add PARCELS --subjects parcels --replicas "$REPLICAS"\n');

  const [plain, strict] = await Promise.all([
    lab.run('design', 'import', script),
    lab.run('design', 'import', script, '--strict', '--json'),
  ]);

  expect(plain.code).toBe(0);
  expect(plain.err).toContain('Left out, line 2: a detail of stream PARCELS: replicas is "$REPLICAS"');
  expect(strict.code).toBe(10);
  expect(JSON.parse(strict.out)).toMatchObject({
    account: [{ kind: 'left out', line: 2 }, { kind: 'changed' }, { kind: 'taken' }, { kind: 'taken' }],
  });
});

test('an import does not replace its own source', async () => {
  await using lab = await CliLab.make();
  const [file, text] = [join(lab.workspace, 'subjects.txt'), 'orders.created\norders.paid\n'];
  writeFileSync(file, text);

  const { code, err } = await lab.run('design', 'import', file, '--out', file);

  expect([code, readFileSync(file, 'utf8')]).toEqual([1, text]);
  expect(err).toContain('is not a design');
});

test('no result replaces a file of an imported folder, or the design that it is made from', async () => {
  await using lab = await CliLab.make();
  const folder = join(lab.workspace, 'sources');
  const [list, design] = [join(folder, 'subjects.txt'), join(folder, 'design.yaml')];
  mkdirSync(folder);
  writeFileSync(list, 'orders.created\norders.paid\n');
  const codeOf = async (...args: string[]) => (await lab.run('design', ...args)).code;
  const texts = () => [list, design].map((file) => readFileSync(file, 'utf8'));
  expect(await codeOf('import', folder, '--out', design)).toBe(0);
  expect((await lab.run('design', 'import', folder, '--out', design)).err).toContain('so its items stay');
  const before = texts();

  expect(await codeOf('import', folder, '--out', list)).toBe(1);
  expect(await codeOf('export', design, '--as', 'markdown', '--out', design)).toBe(1);
  expect(await codeOf('review', design, design, '--out', design)).toBe(1);
  expect(texts()).toEqual(before);
});

test('an import that takes nothing has each reason once, in a line of its own', async () => {
  await using lab = await CliLab.make();
  const script = join(lab.workspace, 'streams.sh');
  writeFileSync(script, 'for s in a b; do nats stream add $NAME; done\nnats stream add $OTHER\n');

  const { err } = await lab.run('design', 'import', script);

  expect(err.split('\n').filter((line) => line.includes('Jetlab left out'))).toEqual([
    expect.stringMatching(/what \$NAME is\.$/),
    expect.stringMatching(/^Jetlab left out nats stream add \$OTHER/),
  ]);
  expect(err.match(/what \$NAME is/g)).toHaveLength(1);
});

test('imports a folder, explains each line, and proposes placeholders', async () => {
  await using lab = await CliLab.make();
  const folder = join(lab.workspace, 'estate');
  mkdirSync(join(folder, 'backup'), { recursive: true });
  writeFileSync(join(folder, 'topics.txt'), 'shop/order-4711/paid\nshop/order-4712/paid\n');
  writeFileSync(join(folder, 'backup', 'backup.json'), '{"config":{"name":"ORDERS","subjects":["orders.>"]}}');
  writeFileSync(join(folder, 'backup', 'stream.tar.s2'), Buffer.from([0xff, 0x06, 0, 0, 0x53]));

  const [plain, merged, explained] = await Promise.all([
    lab.run('design', 'import', folder),
    lab.run('design', 'import', folder, '--placeholders'),
    lab.run('design', 'import', folder, '--explain', '--json'),
  ]);

  expect(plain).toMatchObject({ code: 0, out: expect.stringContaining('- subject: shop.order-4711.paid') as string });
  expect(plain.out).toContain('- name: ORDERS');
  expect(plain.err).toContain('look like values of {order}');
  expect(merged.out).toContain('- subject: shop.{order}.paid');
  expect(JSON.parse(explained.out)).toMatchObject({
    lines: [
      { part: 'backup/backup.json', is: 'stream', became: 'ORDERS' },
      { part: 'backup/backup.json', is: 'subject', became: 'orders.>' },
      { part: 'backup/stream.tar.s2', is: 'left out' },
      { part: 'topics.txt', line: 1, found: 'shop/order-4711/paid' },
      { part: 'topics.txt', line: 2 },
    ],
  });
});

test('a design is compared with the lab and applied', async () => {
  await using lab = await CliLab.up();

  expect(await lab.run('design', 'diff', ORDERS)).toMatchObject({
    code: 10,
    out: expect.stringContaining('+ stream ORDERS is only in the design') as string,
  });
  const applied = await lab.run('design', 'apply', ORDERS);
  expect(applied).toMatchObject({ code: 0, err: '' });
  expect(applied.out).toMatch(/^done Create stream ORDERS on orders\.>\n[\s\S]*\nApplied the design\.\n$/);
  expect(await lab.run('design', 'diff', ORDERS)).toMatchObject({ code: 0, out: 'The lab matches the design.\n' });

  const info = join(lab.workspace, 'info.json');
  writeFileSync(info, (await lab.run('stream', 'info', 'ORDERS', '--json')).out);
  const imported = await lab.run('design', 'import', info, '--out', join(lab.workspace, 'imported.yaml'));
  expect(imported).toMatchObject({ code: 0, err: expect.stringMatching(/--explain shows 1 minor remark/) as string });
  expect(await lab.run('design', 'diff', join(lab.workspace, 'imported.yaml'))).toMatchObject({ code: 0 });

  const other = join(lab.workspace, 'other.yaml');
  writeFileSync(other, readFileSync(ORDERS, 'utf8').replace('retention: workqueue', 'retention: limits'));
  const refused = await lab.run('design', 'apply', other);
  expect(refused.code).toBe(1);
  expect(refused.out).toContain('refused: you cannot change a stream to a work queue');
  expect(refused.out).toContain('Nothing was changed.');

  writeFileSync(other, readFileSync(ORDERS, 'utf8').replaceAll('orders.', 'shop.orders.'));
  expect((await lab.run('design', 'diff', other)).out).toContain(
    "! After an apply, no stream stores orders.>. Applications that still publish there lose messages. To rename it while they run: jetlab design rename 'orders.>' 'shop.orders.>'\n",
  );

  // Even `--despite-errors` must refuse a role with unreadable permissions: its user would get no permissions block in
  // the server config, and could then do everything.
  writeFileSync(other, 'name: x\nroles:\n  - name: till\n    publish: { allow: orders.> }\n');
  const incomplete = await lab.run('design', 'apply', other, '--despite-errors');
  expect(incomplete).toMatchObject({ code: 1, out: '' });
  expect(incomplete.err).toContain('publish.allow: it must be a list, not "orders.>"');
});

/** A minimal spreadsheet file with these rows. */
function spreadsheet(rows: readonly string[][]): Uint8Array {
  const cell = (text: string, at: string) => `<c r="${at}" t="inlineStr"><is><t>${text}</t></is></c>`;
  const cells = rows.map((row, i) => `<row>${row.map((text, j) => cell(text, `${'AB'[j]}${i + 1}`)).join('')}</row>`);
  const main = 'xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"';
  const relations = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const files = {
    'xl/workbook.xml': `<workbook ${main} xmlns:r="${relations}"><sheets><sheet name="Topics" sheetId="1" r:id="r1"/></sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="r1" Type="${relations}/worksheet" Target="worksheets/sheet1.xml"/></Relationships>`,
    'xl/worksheets/sheet1.xml': `<worksheet ${main}><sheetData>${cells.join('')}</sheetData></worksheet>`,
  };
  return zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])));
}

test('an export names the misspelt fields and the rounded numbers of its design', async () => {
  await using lab = await CliLab.make();
  const file = join(lab.workspace, 'shop.yaml');
  writeFileSync(
    file,
    'roles: [{ name: a, publish: { dney: [a] } }]\nsubjects: [{ subject: a, example: 1234567890123456789 }]\n',
  );

  const { code, err } = await lab.run('design', 'export', file, '--as', 'asyncapi');

  expect(code).toBe(0);
  expect(err).toMatch(/:1: .*dney[^]*:2: The number 1234567890123456789 /);
});
