import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { linkedProject, linkProject } from '#platform/workspace/project-folder.ts';
import { namingFullDisk } from './case-file.ts';
import { projectFiles } from './project-files.ts';
import { secretsIn } from './secret-search.ts';
import { unpackCase } from './unpack-case.ts';

let dir: string;
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab case '))));
afterEach(() => rmSync(dir, { recursive: true }));

const ABOUT = {
  jetlab: 'case',
  version: 1,
  savedAt: 1,
  name: 'shop',
  parts: [],
  files: [],
  failures: [],
  masks: [],
  secrets: [],
  notes: [],
};

function caseWith(more: Record<string, string>): string {
  const texts = {
    'case.json': JSON.stringify(ABOUT),
    'runs.json': '[]',
    'project/jetlab.yaml': 'jetlab: project\n',
    ...more,
  };
  const path = join(dir, 'bug.jetlab');
  writeFileSync(
    path,
    zipSync(Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]))),
  );
  return path;
}

test('each opening gets a folder and a workspace of its own, and no folder is overwritten', () => {
  const path = caseWith({ 'jetlab.db': 'not for the workspace' });

  const [first, second] = [1, 2].map(() => unpackCase(path, join(dir, 'data'), null));

  expect([first?.folder, second?.folder]).toEqual([join(dir, 'data/cases/bug'), join(dir, 'data/cases/bug-2')]);
  expect(linkedProject(second?.workspace ?? '')).toBe(join(dir, 'data/cases/bug-2/jetlab.yaml'));
  expect(readdirSync(first?.workspace ?? '').toSorted()).toEqual(['case.json', 'project.json']);
  expect(() => unpackCase(path, join(dir, 'data'), dir)).toThrow('the folder is not empty');
  expect(() => unpackCase(path, join(dir, 'data'), dir)).toThrow(
    expect.objectContaining({ help: 'Choose a new folder for the case.' }),
  );
});

test.each([
  'project/../../out',
  '/out',
  'state/..\\out',
  'project/.git/hooks/pre-commit',
  'project/GIT~1/config',
  'project/C:out',
])('a case with a file %s is refused before anything is written', (name) => {
  expect(() => unpackCase(caseWith({ [name]: 'x' }), join(dir, 'data'), null)).toThrow('it has a file with the name');
  expect(existsSync(join(dir, 'data'))).toBe(false);
});

test('a case that is cut, damaged or newer says so', () => {
  const open = (path: string) => () => unpackCase(path, join(dir, 'data'), null);

  expect(open(caseWith({ 'case.json': JSON.stringify({ ...ABOUT, version: 2 }) }))).toThrow('a newer Jetlab');
  expect(open(caseWith({ 'runs.json': '[1]' }))).toThrow('its runs.json is damaged');
  const path = caseWith({});
  writeFileSync(path, readFileSync(path).subarray(0, 200));
  expect(open(path)).toThrow('it is no case, or a part of it is missing');
});

test('a case has what jetlab.yaml names, and nothing else of the repository', () => {
  mkdirSync(join(dir, 'shop/requests'), { recursive: true });
  const files = {
    'shop/jetlab.yaml': 'jetlab: project\ndesign: ../design.yaml\nbuckets: [{ bucket: a, keys: keys.json }]\n',
    'shop/requests/pay.yaml': 'jetlab: request\nheaders: { Authorization: Bearer abc }\n',
    'shop/requests/.env': 'A=1',
    'shop/main.go': '',
    'design.yaml': '',
    private: '',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text);
  symlinkSync(join(dir, 'private'), join(dir, 'shop/keys.json'));
  linkProject(join(dir, 'workspace'), join(dir, 'shop/jetlab.yaml'));

  expect(projectFiles(join(dir, 'workspace'))).toMatchObject({
    files: [{ path: 'jetlab.yaml' }, { path: 'requests/pay.yaml' }],
    secrets: ['requests/pay.yaml, line 2: Authorization'],
    notes: [expect.stringContaining('../design.yaml is left out'), expect.stringContaining('keys.json is left out')],
  });
});

test.each([
  ['{"user":"a","password":"x"}', ['password']],
  ['API_KEY=abc', ['API_KEY']],
  ['pwd=x\npass: y\nbypass: z', ['pwd', 'pass']],
  ['url: nats://ada:x@127.0.0.1', ['a private key, or a password in an address']],
  [`{"token":"***","secret":"","passwords": {},"hasToken":true}\nAuthorization: 'Bearer {{secret.TOKEN}}'`, []],
])('what looks like a secret in %s', (text, found) => {
  expect(secretsIn(Buffer.from(text)).map(({ what }) => what)).toEqual(found);
});

test.runIf(existsSync('/dev/full'))('a full disk is named, also as the cause of another error', async () => {
  const cause: unknown = await writeFile('/dev/full', 'x').catch((error: unknown) => error);
  const other = new Error('something else');

  expect(namingFullDisk(new Error('a part failed', { cause }), 'bug.jetlab')).toMatchObject({
    message: 'Jetlab cannot write to bug.jetlab: the disk is full.',
  });
  expect(namingFullDisk(other, 'bug.jetlab')).toBe(other);
});

test('an opened case counts the files that it unpacks, not those that it lists', () => {
  const listed = { ...ABOUT, parts: [{ what: '1 file of the project', bytes: 1 }] };
  const path = caseWith({ 'case.json': JSON.stringify(listed), 'project/unlisted.txt': 'four' });

  const { about, folder } = unpackCase(path, join(dir, 'data'), null);

  expect(about.files.map((file) => file.path)).toEqual(readdirSync(folder).toSorted());
  expect(about.parts).toEqual([{ what: '2 files of the project', bytes: 20 }]);
});

test('random bytes are not taken for secrets', () => {
  const bytes = createHash('shake256', { outputLength: 3_000_000 }).update('seed').digest();
  expect(secretsIn(bytes)).toEqual([]);
});
