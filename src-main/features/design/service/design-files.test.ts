import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { DesignFiles } from './design-files.ts';

let dir: string;
let files: DesignFiles;
const all = (insert: string) => ({ from: 0, remove: 0, insert });

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'jetlab-designs-'));
  files = new DesignFiles(join(dir, 'designs'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

test('saves a new design, and saves an edit only if it is based on the current version', () => {
  const { version } = files.save('shop', null, all('name: shop\n'), false);
  const next = files.save('shop', version, { from: 6, remove: 4, insert: 'store' }, false);

  expect(files.read('shop')).toEqual({ text: 'name: store\n', version: next.version });
  expect(() => files.save('shop', version, all('x'), false)).toThrow(/changed the file/);
  expect(files.read('shop').text).toBe('name: store\n');
});

test('does not overwrite a file that another editor changed', () => {
  const { version } = files.save('shop', null, all('a'), false);
  writeFileSync(join(dir, 'designs', 'shop.yaml'), 'by another editor');

  expect(() => files.save('shop', version, all('b'), false)).toThrow(/changed the file/);
  expect(files.read('shop').text).toBe('by another editor');
});

test('refuses a name in use, for a new design and for a rename', () => {
  files.save('shop', null, all('a'), false);
  files.save('fleet', null, all('b'), false);

  expect(() => files.save('shop', null, all('c'), false)).toThrow(/already/);
  expect(() => files.rename('shop', 'fleet')).toThrow(/already/);
  expect(() => files.rename('nothing', 'other')).toThrow(/no design/);
});

test('lists a design that is saved in parts only after its last part', () => {
  files.save('big', null, all('one '), true);
  expect(files.list()).toEqual([]);

  files.save('big', null, { from: 4, remove: 0, insert: 'two' }, false);

  expect(files.read('big').text).toBe('one two');
});

test('a removed design leaves the list and stays in the folder of removed ones', () => {
  files.save('shop', null, all('text'), false);

  expect(files.remove('shop')).toEqual({ text: 'text' });

  expect(files.list()).toEqual([]);
  expect(readFileSync(join(dir, 'designs', 'removed', 'shop.yaml'), 'utf8')).toBe('text');
});

test('the list counts subjects and leaves other files alone', () => {
  files.save(
    'shop',
    null,
    all('name: shop\nsubjects:\n  - subject: a.b\n  - { subject: c.d }\nmappings:\n  - subject: x\n'),
    false,
  );
  writeFileSync(join(dir, 'designs', 'notes.txt'), 'x');

  expect(files.list()).toMatchObject([{ id: 'shop', subjects: 2 }]);
  expect(readdirSync(join(dir, 'designs')).toSorted()).toEqual(['notes.txt', 'shop.yaml']);
});

test('an edit beyond the end of the text is refused', () => {
  const { version } = files.save('shop', null, all('abc'), false);

  expect(() => files.save('shop', version, { from: 2, remove: 5, insert: '' }, false)).toThrow(/changed the file/);
});

test('reads UTF-16 and saves it as UTF-8, and refuses other encodings without a change', () => {
  files.save('shop', null, all('-'), false);
  const path = join(dir, 'designs', 'shop.yaml');
  writeFileSync(path, '\uFEFFname: Läden\n', 'utf16le');

  const { text, version } = files.read('shop');
  files.save('shop', version, { from: 6, remove: 1, insert: 'l' }, false);

  expect(text).toBe('name: Läden\n');
  expect(readFileSync(path, 'utf8')).toBe('name: läden\n');

  writeFileSync(path, 'name: Läden\n', 'latin1');
  expect(() => files.read('shop')).toThrow('shop.yaml is not UTF-8');
  expect(files.list()).toMatchObject([{ id: 'shop' }]);
  expect(readFileSync(path, 'latin1')).toBe('name: Läden\n');
});

test('lists who saved a design, until another editor changes the file', () => {
  new DesignFiles(join(dir, 'designs')).save('shop', null, all('a'), false, 'lesson');
  expect(files.list()).toMatchObject([{ changedBy: 'lesson' }]);

  writeFileSync(join(dir, 'designs', 'shop.yaml'), 'by another editor');

  expect(files.list()[0]).not.toHaveProperty('changedBy');
});
