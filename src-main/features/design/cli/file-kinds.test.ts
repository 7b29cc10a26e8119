import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { OutputFile } from '#cli/output-file.ts';
import { EXPORTS, type ExportFormat } from '../model/export/index.ts';
import { printDesign } from '../model/text/print.ts';
import { readDesignFile } from './design-file.ts';
import { exportKind } from './file-kinds.ts';

const folder = mkdtempSync(join(tmpdir(), 'jetlab-kinds-'));
afterAll(() => rmSync(folder, { recursive: true }));

const FORMATS = [...(Object.keys(EXPORTS) as ExportFormat[]), 'design' as const];
const DESIGNS = [
  ...['shop', 'orders', 'fleet-telemetry'].map(
    (name) => readDesignFile(join(import.meta.dirname, `../../../../resources/designs/${name}.yaml`)).design,
  ),
  readDesignFile('small', 'version: 1\nname: small\nstreams: [{ name: S, subjects: [s] }]\n').design,
];
const UNRELATED = [
  '{\n  "name": "shop"\n}\n',
  '{\n  "asyncapi": "3.0.0",\n  "info": {},\n  "channels": {\n    "orders": {\n      "address": "orders"\n    }\n  }\n}\n',
  'version: 1\nname: app\ndescription: Ours\n',
  'name: app\nservices:\n  web:\n    image: nginx\n',
  'version: 1\nname: ci\njobs: []\n',
  'jetlab: project\nname: shop\nstreams: [{ name: S, subjects: [s] }]\n',
  'apiVersion: v1\nkind: Service\n',
  '# Shop\n\n## Orders\n\nNotes.\n',
  '#!/bin/sh\nset -eu\nnats stream ls\n',
  'flowchart LR\n  a --> b\n',
  '<svg xmlns="http://www.w3.org/2000/svg" role="img"><title>Logo</title></svg>\n',
  '<!doctype html>\n<title>System map of ours</title>\n',
  'export const subjects = [];\n',
];

test.for(FORMATS)('an export as %s replaces its own file, and no other', (format) => {
  const [file, kind] = [join(folder, format), exportKind(format)];

  for (const design of [...DESIGNS, ...DESIGNS.slice(0, 1)]) {
    const text = format === 'design' ? printDesign(design) : EXPORTS[format].text(design);
    new OutputFile(file, kind).write(text);
    expect(readFileSync(file, 'utf8').slice(0, text.length)).toBe(text);
  }

  for (const text of [...UNRELATED, ...(format === 'design' ? [] : DESIGNS.map((design) => printDesign(design)))]) {
    writeFileSync(file, text);
    expect(() => new OutputFile(file, kind)).toThrow('exists, and is not');
  }
});
