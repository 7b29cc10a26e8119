import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Parser } from '@asyncapi/parser';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { importAsyncApi } from '#features/import/model/formats/asyncapi/asyncapi.ts';
import { importDesign } from '#features/import/model/index.ts';
import { emptyDesign, type Design } from '../document.ts';
import { placeholdersByName, sampleSubject } from '../placeholder.ts';
import { parseDesign } from '../text/parse.ts';
import { EXPORTS, type ExportFormat } from './index.ts';
import { passwordVariables } from './server-conf.ts';

const sample = (name: string): Design => {
  const file = join(import.meta.dirname, '../../../../../resources/designs', `${name}.yaml`);
  return parseDesign(readFileSync(file, 'utf8')).design ?? emptyDesign('');
};
const orders = sample('orders');
/** A design whose names could break out of strings, comments or code in the generated files. */
const hostile: Design = {
  ...emptyDesign('x */ """ `"\'${1} %{2} \\'),
  placeholders: [{ name: 'class', type: 'enum', values: ['a"b', "c'd", 'e\\f', '${g}', 'é'] }],
  subjects: [
    {
      subject: 'a.{class}.$x."q".é.>',
      purpose: '*/ """ \\ \n --> <b>',
      publishers: ['p"|'],
      subscribers: [{ name: 's', queue: '"' }],
    },
    { subject: '{class}.{class}' },
    { subject: '1.2' },
    { subject: 'a.{class}' },
  ],
  streams: [{ name: 'A', subjects: ['a.>'], description: '${x} "y" \\ \n é', max_age: 5e9, metadata: { 'k"': 'v' } }],
  consumers: [{ stream: 'A', durable_name: 'c', filter_subject: 'a.*', ack_wait: 30e9, backoff: [1e9, 5e9] }],
  mappings: [{ subject: 'm."q".*', to: [{ subject: 'n.{{wildcard(1)}}', weight: 40 }] }],
  roles: [{ name: 'r "x"', publish: { allow: ['a."q"'], deny: ['b'] }, allow_responses: { max: 2, expires: '1m' } }],
};

let dir: string;
beforeAll(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab-export-'))));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const write = (format: ExportFormat, design: Design): string => {
  const path = join(dir, EXPORTS[format].fileName);
  writeFileSync(path, EXPORTS[format].text(design));
  return path;
};
/** Whether a tool is installed. */
const has = (program: string, ...args: string[]): boolean => {
  try {
    execFileSync(program, args, { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
};

describe('exports for people and other tools', () => {
  test.each([orders, sample('fleet-telemetry'), hostile])(
    'the official AsyncAPI parser accepts the export, and Jetlab imports it again',
    async (design) => {
      const text = EXPORTS.asyncapi.text(design);

      const { document, diagnostics } = await new Parser().parse(text);

      expect(
        diagnostics.filter((diagnostic) => diagnostic.severity === 0).map((diagnostic) => diagnostic.message),
      ).toEqual([]);
      expect(document?.channels().length).toBe(design.subjects.length);
      const { design: again, remarks } = importAsyncApi(JSON.parse(text));
      expect(remarks).toEqual([]);
      expect(
        again.subjects.map((subject) => [
          subject.subject,
          subject.kind,
          subject.durability,
          subject.rate,
          subject.owner,
        ]),
      ).toEqual(
        design.subjects.map((subject) => [
          subject.subject,
          subject.kind,
          subject.durability,
          subject.rate,
          subject.owner,
        ]),
      );
    },
  );

  test.each([orders, sample('fleet-telemetry'), hostile])('Jetlab imports the files that it exports', (design) => {
    const again = (format: ExportFormat): Design => {
      const { imported, fault } = importDesign(EXPORTS[format].text(design), design.name);
      expect(fault).toBeNull();
      return imported?.design ?? emptyDesign('');
    };

    const { streams, consumers } = again('nack');
    expect(EXPORTS.nack.text({ ...design, streams, consumers })).toBe(EXPORTS.nack.text(design));

    const { mappings, roles } = again('server-conf');
    expect(EXPORTS['server-conf'].text({ ...design, mappings, roles })).toBe(EXPORTS['server-conf'].text(design));
  });

  test.each([orders, hostile])('NACK: writes YAML resources with the right API version and Go durations', (design) => {
    const documents = parseAllDocuments(EXPORTS.nack.text(design)).map((item) => {
      if (!('errors' in item)) throw new Error('no documents');
      expect(item.errors).toEqual([]);
      return item.toJS() as {
        apiVersion: string;
        kind: string;
        metadata: { name: string };
        spec: Record<string, unknown>;
      };
    });

    expect(documents.map((document) => document.kind)).toEqual([
      ...design.streams.map(() => 'Stream'),
      ...design.consumers.map(() => 'Consumer'),
    ]);
    for (const document of documents) {
      expect(document.apiVersion).toBe('jetstream.nats.io/v1beta2');
      expect(document.metadata.name).toMatch(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/);
    }
    expect(documents[0]?.spec).toMatchObject({
      name: design.streams[0]?.name,
      maxAge: design === hostile ? '5s' : '720h',
      storage: 'file',
    });
  });

  test.skipIf(!has('terraform', 'version'))('terraform fmt accepts the export without changes', () => {
    for (const design of [orders, hostile]) {
      const path = write('terraform', design);
      execFileSync('terraform', ['fmt', '-check', '-diff', path], { stdio: 'pipe' });
    }
  });

  test.skipIf(process.platform === 'win32')('the CLI script runs, and adds each stream and consumer once', () => {
    const log = join(dir, 'nats.log');
    // A fake `nats` command that logs its first two arguments and prints the file given with `--config`.
    writeFileSync(join(dir, 'nats'), `#!/bin/sh\necho "$1 $2" >> ${log}\n[ "$3" != --config ] || cat "$4"\n`, {
      mode: 0o755,
    });
    for (const design of [orders, hostile]) {
      rmSync(log, { force: true });
      const path = write('nats-cli', design);
      const env = { ...process.env, PATH: `${dir}:${process.env['PATH']}` };
      expect(() => execFileSync('sh', [path], { env: { ...env, NATS_URL: '' }, stdio: 'pipe' })).toThrow('NATS_URL');
      execFileSync('sh', [path], { env: { ...env, NATS_URL: 'nats://127.0.0.1:4222' }, stdio: 'pipe' });

      const added = readFileSync(log, 'utf8').trim().split('\n');
      expect(added).toEqual([...design.streams.map(() => 'stream add'), ...design.consumers.map(() => 'consumer add')]);
    }
  });

  test('unusual names do not break Markdown tables or Mermaid quotes', () => {
    const page = EXPORTS.markdown.text(hostile);
    for (const line of page.split('\n').filter((item) => item.startsWith('|'))) expect(line.endsWith('|')).toBe(true);
    expect(EXPORTS.markdown.text(orders)).toContain(
      '| `orders.{region}.{orderId}.created` | A customer placed an order | event | loss-critical |  | ORDERS | 24/s | 620 B | checkout |',
    );
    const chart = EXPORTS.mermaid.text(hostile);
    for (const line of chart.split('\n')) expect((line.match(/"/g) ?? []).length % 2).toBe(0);
    expect(EXPORTS.mermaid.text(orders).startsWith('flowchart LR\n')).toBe(true);
  });

  test('the SVG contains names only as text, and leaves out no subject', () => {
    const picture = EXPORTS.svg.text(hostile);
    const tags = new Set([...picture.matchAll(/<\/?([^\s>]*)/g)].map(([, name]) => name));
    expect([...tags].toSorted()).toEqual(['g', 'path', 'rect', 'svg', 'text', 'title']);

    const subjects = Array.from({ length: 30 }, (_, i) => ({ subject: `a.b${i}` }));
    expect(EXPORTS.svg.text({ ...emptyDesign('many'), subjects })).toContain('>a.b29<');
  });

  test('unusual names do not break the table of the audit', () => {
    expect(EXPORTS.audit.text(orders)).toContain(
      '| `inventory.{sku}.level` | core only | `orders.{region}.{orderId}.created` | ORDERS, R3, 3.9 GB/day |',
    );
    for (const line of EXPORTS.audit
      .text(hostile)
      .split('\n')
      .filter((item) => item.startsWith('|')))
      expect(line.endsWith('|')).toBe(true);
  });

  test('the audit counts a stored subject as stored when it has no rate', () => {
    const subjects = [{ subject: 'a.b', durability: 'loss-critical' as const }];
    const design = { ...emptyDesign('a'), subjects, streams: [{ name: 'A', subjects: ['a.>'], num_replicas: 3 }] };
    expect(EXPORTS.audit.text(design)).toContain(
      'Loss-critical: 1 of 1 as declared, rates not given, volume not known.',
    );
  });

  test('every export format accepts an empty design', () => {
    for (const item of Object.values(EXPORTS)) expect(item.text(emptyDesign('empty'))).toMatch(/./);
    expect(passwordVariables(hostile)).toEqual(['PASSWORD_R_X_']);
  });
});

describe('code', () => {
  const subject = sampleSubject('orders.{region}.{orderId}.created', placeholdersByName(orders.placeholders), 3);

  test('the TypeScript code compiles in strict mode, builds subjects and parses them', async () => {
    for (const design of [hostile, orders]) write('typescript', design);
    writeFileSync(join(dir, 'hostile.ts'), EXPORTS.typescript.text(hostile));
    const tsc = join(import.meta.dirname, '../../../../../node_modules/typescript/bin/tsc');
    const files = ['subjects.ts', 'hostile.ts'].map((name) => join(dir, name));
    execFileSync(
      process.execPath,
      [
        tsc,
        '--strict',
        '--noUncheckedIndexedAccess',
        '--noEmit',
        '--target',
        'es2022',
        '--module',
        'nodenext',
        '--types',
        '',
        ...files,
      ],
      { stdio: 'pipe' },
    );

    const code = (await import(join(dir, 'subjects.ts'))) as {
      ordersCreated: ((tokens: object) => string) & { parse(subject: string): object | null; pattern: string };
    };
    const tokens = code.ordersCreated.parse(subject);

    expect(tokens).toMatchObject({ region: expect.any(String), orderId: expect.any(String) });
    expect(code.ordersCreated(tokens ?? {})).toBe(subject);
    expect(code.ordersCreated.pattern).toBe('orders.*.*.created');
    expect(code.ordersCreated.parse('orders.mars.1.created')).toBeNull();
    expect(code.ordersCreated.parse('orders.eu-west.1.paid')).toBeNull();
    expect(() => code.ordersCreated({ region: 'eu-west', orderId: 'a.b' })).toThrow('not a valid subject token');
  });

  test.skipIf(!has('python3', '--version'))('the Python code runs, builds subjects and parses them', () => {
    const program = `
import sys; sys.path.insert(0, sys.argv[1])
import subjects
read = subjects.OrdersCreated.parse(sys.argv[2])
assert read is not None and str(read) == sys.argv[2], read
assert subjects.OrdersCreated.PATTERN == "orders.*.*.created"
assert subjects.OrdersCreated.parse("orders.mars.1.created") is None
try:
    str(subjects.OrdersCreated("eu-west", "a.b")); sys.exit(1)
except ValueError: pass
`;
    write('python', hostile);
    execFileSync('python3', [join(dir, 'subjects.py')], { stdio: 'pipe' });
    write('python', orders);
    execFileSync('python3', ['-c', program, dir, subject], { stdio: 'pipe' });
  });

  test.skipIf(!has('rustc', '--version'))(
    'the Rust code compiles',
    () => {
      for (const design of [orders, hostile]) {
        execFileSync('rustc', ['--crate-type', 'lib', '--emit', 'metadata', '--out-dir', dir, write('rust', design)], {
          stdio: 'pipe',
        });
      }
    },
    60_000,
  );

  test.skipIf(!has('javac', '-version'))(
    'the Java code compiles',
    () => {
      for (const design of [orders, hostile])
        execFileSync('javac', ['-encoding', 'UTF-8', '-d', dir, write('java', design)], { stdio: 'pipe' });
    },
    60_000,
  );

  test('the Go and C# code has a type and a parser for each subject', () => {
    const go = EXPORTS.go.text(orders);
    const csharp = EXPORTS.csharp.text(orders);
    for (const name of ['OrdersCreated', 'PaymentsAuthorized', 'InventoryLevel']) {
      expect(go).toContain(`type ${name} struct {`);
      expect(go).toContain(`func Parse${name}(subject string) (${name}, bool) {`);
      expect(csharp).toContain(`public sealed record ${name}(`);
      expect(csharp).toContain(`public static ${name}? Parse(string subject)`);
    }
    for (const text of [go, csharp]) expect((text.match(/\{/g) ?? []).length).toBe((text.match(/\}/g) ?? []).length);
  });
});
