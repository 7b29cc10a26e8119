import { expect, test } from 'vitest';
import { importFiles } from '../files/files.ts';
import { isNothing } from '../imported-design.ts';
import { importOf } from '../testing/read-import.ts';
import { accountOf, hasGaps } from './account.ts';

test.each([
  ['Production/b.json', []],
  ['dev/b.json', ['other-environment']],
  ['deprecated/b.json', ['unused-file']],
])('a folder with prod/a.json and %s', async (other, said) => {
  const files = ['prod/a.json', other].map((path, at) => ({
    path,
    bytes: new TextEncoder().encode(`{"name":"S${at}","subjects":["s${at}"]}`),
  }));

  const { imported } = await importFiles(files, 'folder', null);

  expect(imported?.remarks.map(({ code }) => code)).toEqual(said);
});

test.each([
  ['a.{id}', false],
  ['${env}.b', true],
  ['a..b', true],
  ['a.b, a.c', true],
])('the address %s of an EventCatalog is assumed: %s', async (address, isAssumed) => {
  const bytes = new TextEncoder().encode(`---\nid: c\nversion: 1.0.0\naddress: "${address}"\n---\n`);

  const { imported } = await importFiles([{ path: 'channels/c/index.md', bytes }], 'a', null);

  expect(imported && accountOf(imported).some(({ kind }) => kind === 'assumed')).toBe(isAssumed);
});

test('a link of an EventCatalog without an id is named', async () => {
  const bytes = new TextEncoder().encode('---\nid: e\nversion: 1.0.0\nchannels: [{ version: 1.0.0 }]\n---\n');

  const { imported } = await importFiles([{ path: 'events/e/index.md', bytes }], 'a', null);

  expect(imported?.remarks).toContainEqual(expect.objectContaining({ line: 4, code: 'catalog-link-without-id' }));
});

test.each([
  ['', 'a.json', /^$/],
  ['', './a.json', /^$/],
  ['', '../shared/a.json', /cannot read its name/],
  ['', '/a.json', /may get another file/],
  ['', 'other/a.json', /may get another file/],
  ['ssh host <<EOF', 'a.json', /may get another file/],
  ['cd ../shared', 'a.json', /may get another file/],
])('after %j, --config %s is the a.json beside the script only if it leads there', async (before, written, said) => {
  const texts = {
    'a.json': '{"name":"A","subjects":["a"]}',
    'up.sh': `${before}\nnats stream add --config ${written}`,
  };
  const files = Object.entries(texts).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));

  const { imported } = await importFiles(files, 'a', null);

  const gaps = imported && accountOf(imported).filter((entry) => hasGaps([entry]));
  expect(gaps?.map(({ text }) => text).join()).toMatch(said);
});

test.each([
  ['SHOP', false],
  ['BANK', true],
])('/jsz of SHOP beside that of %s is assumed to be one account: %s', async (other, isAssumed) => {
  const files = ['SHOP', other].map((name, at) => {
    const page = { account_details: [{ name, stream_detail: [{ config: { name: `S${at}`, subjects: [`s${at}`] } }] }] };
    return { path: `${at}.json`, bytes: new TextEncoder().encode(JSON.stringify(page)) };
  });

  const { imported } = await importFiles(files, 'folder', null);

  expect(imported && accountOf(imported).some(({ kind }) => kind === 'assumed')).toBe(isAssumed);
});

test('a document whose channels are all in another file gives nothing to save', () => {
  const text = 'asyncapi: 3.0.0\nchannels: { $ref: other.yaml }\n';

  expect(isNothing(importOf(text))).toBe(true);
  expect(isNothing(importOf(`${text}components: { schemas: { A: { type: string } } }`))).toBe(false);
});
