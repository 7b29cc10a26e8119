import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '#broker/cluster/provision/testing/stand-in.ts';
import { ExperimentFiles } from './experiment-files.ts';

const catalogue = join(import.meta.dirname, '../../../../resources/experiments');
const TEXT = readFileSync(join(catalogue, 'leader-kill.yaml'), 'utf8');

const refusal = (code: string): unknown => expect.objectContaining({ code });

test('lists the catalogue, then the files of the workspace, also those that it cannot run', async () => {
  await using folder = await temporaryFolder();
  const put = (name: string, bytes: string | Buffer) => writeFileSync(join(folder.dir, name), bytes);
  put('leader-kill.yaml', TEXT);
  put('a-huge.yaml', `${TEXT}${'#'.repeat(900_000)}`);
  put('b-latin.yaml', Buffer.from('name: x\nhypothesis: Größe', 'latin1'));
  put('c-utf16.yaml', Buffer.from(`\uFEFF${TEXT}`, 'utf16le'));
  put('Notes.txt', TEXT);
  const files = new ExperimentFiles({ catalogue, workspace: folder.dir });

  const entries = files.entries();

  expect(entries.slice(0, -4).map(({ file }) => file)).toEqual(readdirSync(catalogue).sort());
  expect(entries.slice(-4)).toMatchObject([
    { file: 'a-huge.yaml', from: 'workspace', problems: [{ text: 'The file is larger than 200 kB' }] },
    { file: 'b-latin.yaml', name: 'b-latin.yaml', problems: [{ line: 2 }] },
    { file: 'c-utf16.yaml', problems: [] },
    { file: 'leader-kill.yaml', name: 'Kill the leader under load', problems: [] },
  ]);
  expect(files.read('c-utf16.yaml', 'workspace')).toBe(TEXT);
  expect(() => files.read('b-latin.yaml', 'workspace')).toThrow(refusal('file-not-text'));
});

test('lists each saved text at once, and removes only files of the workspace', async () => {
  await using folder = await temporaryFolder();
  const files = new ExperimentFiles({ catalogue, workspace: join(folder.dir, 'experiments') });

  for (const name of ['One', 'Two']) {
    files.save('mine.yaml', TEXT.replace(/^name: .*/m, `name: ${name}`));
    expect(files.entries().at(-1)).toMatchObject({ file: 'mine.yaml', name });
  }
  files.remove('mine.yaml');

  expect(() => files.read('mine.yaml', 'workspace')).toThrow(refusal('experiment-unknown'));
  expect(() => files.remove('leader-kill.yaml')).toThrow(refusal('experiment-unknown'));
});

test('leaves out a folder that is named like an experiment', async () => {
  await using folder = await temporaryFolder();
  mkdirSync(join(folder.dir, 'old.yaml'));

  const entries = new ExperimentFiles({ catalogue, workspace: folder.dir }).entries();

  expect(entries.filter(({ from }) => from === 'workspace')).toEqual([]);
});
