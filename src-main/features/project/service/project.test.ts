import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { findWorkspace } from '#platform/workspace/paths.ts';
import { linkedProject, linkProject } from '#platform/workspace/project-folder.ts';
import { firstProject } from '../model/init/first-project.ts';
import { requestFilesAt } from './files-of-kind.ts';
import { parseProject, readProject } from './read-project.ts';
import { parseRequest } from './request/parse-request.ts';
import { readBeside } from './request/request-files.ts';

let dir: string;
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab project '))));
afterEach(() => rmSync(dir, { recursive: true }));

const place = { platform: 'linux', home: join('/', 'home', 'ada') } as const;

test.each([
  ['with a remark before it', '# ours\n\njetlab: project\n', true],
  ['as Windows saves it', Buffer.from('\uFEFFjetlab: project\r\n'), true],
  ['as PowerShell writes it', Buffer.from('\uFEFFjetlab: project\r\n', 'utf16le'), true],
  ['in JSON-like quotes', '"jetlab": "project"\n', true],
  ['of another program', 'name: jetlab\nversion: 2\n', false],
])('a jetlab.yaml %s chooses the workspace: %s', (_, text, isProject) => {
  mkdirSync(join(dir, 'a/b'), { recursive: true });
  writeFileSync(join(dir, 'jetlab.yaml'), text);

  const found = findWorkspace({}, join(dir, 'a/b'), place);

  expect(found.project).toBe(isProject ? join(dir, 'jetlab.yaml') : null);
  expect(found.dir === join(place.home, '.local/share/jetlab')).toBe(!isProject);
  expect(findWorkspace({ JETLAB_WORKSPACE: dir }, dir, place)).toEqual({ dir, project: null });
});

test('two folders of the same name have two workspaces, and a workspace knows its project', () => {
  const [workspace, two] = ['x/shop', 'y/shop'].map((name) => {
    mkdirSync(join(dir, name), { recursive: true });
    writeFileSync(join(dir, name, 'jetlab.yaml'), 'jetlab: project\n');
    return findWorkspace({}, join(dir, name), place);
  });
  expect(workspace?.dir).not.toBe(two?.dir);

  linkProject(join(dir, 'workspace'), join(dir, 'x/shop/jetlab.yaml'));
  expect(linkedProject(join(dir, 'workspace'))).toBe(join(dir, 'x/shop/jetlab.yaml'));
  expect(linkedProject(dir)).toBeNull();
});

test('the file that init writes is a project without mistakes', () => {
  writeFileSync(join(dir, 'jetlab.yaml'), firstProject('a "b" #c', { design: 'design.yaml' }));

  expect(readProject(join(dir, 'jetlab.yaml'))).toMatchObject({ name: 'a "b" #c', design: join(dir, 'design.yaml') });
});

test('mistakes have their line, and unknown fields are named', () => {
  expect(parseProject('jetlab: project\nlab: { nodes: 4 }\n').problems).toMatchObject([
    { line: 2, field: 'lab.nodes' },
  ]);
  expect(parseProject('jetlab: project\nrequest: x\n')).toMatchObject({
    remarks: [{ line: 2, text: 'Jetlab does not know the field request. The nearest known name is requests' }],
  });
  expect(parseRequest('jetlab: request\nsubject: a\nheaders: { Authorization: Bearer x }\n')).toMatchObject({
    remarks: [{ line: 3, text: expect.stringContaining('Authorization is a secret') as string }],
  });
  expect(parseRequest('jetlab: request\nsteps:\n  - { subject: a, expect: { answer: 1 } }\n').problems).toMatchObject([
    { line: 3, text: 'Only a request has answers. Add how: request' },
  ]);
});

test('a request reads only files beside it', () => {
  mkdirSync(join(dir, 'requests'));
  writeFileSync(join(dir, 'secret'), 'x');
  writeFileSync(join(dir, 'requests/body.json'), '{}');
  symlinkSync(join(dir, 'secret'), join(dir, 'requests/link'));

  expect(readBeside(join(dir, 'requests'), 'body.json').toString()).toBe('{}');
  for (const name of ['../secret', 'link', join(dir, 'secret')])
    expect(() => readBeside(join(dir, 'requests'), name)).toThrow('not in the folder of the request');
  expect(() => readBeside(dir, 'absent')).toThrow('there is no such file');
});

test('a folder gives its requests, and no other YAML', () => {
  writeFileSync(join(dir, 'b.yml'), 'jetlab: request\nsubject: b\n');
  writeFileSync(join(dir, 'data.yaml'), 'a: 1\n');
  writeFileSync(join(dir, '.c.yaml'), 'jetlab: request\nsubject: c\n');
  symlinkSync('b.yml', join(dir, 'link.yaml'));
  for (const folder of ['.old/deep', 'node_modules']) {
    mkdirSync(join(dir, folder), { recursive: true });
    writeFileSync(join(dir, folder, 'd.yaml'), 'jetlab: request\nsubject: d\n');
  }
  writeFileSync(join(dir, 'e.json'), '{ "jetlab": "request", "subject": "e" }');
  writeFileSync(join(dir, 'body.json'), '{ "subject": "e" }');

  expect(requestFilesAt(dir).unread.map(({ path }) => path)).toEqual(
    ['link.yaml', '.c.yaml', '.old', 'node_modules', 'e.json'].map((name) => join(dir, name)),
  );
  expect(requestFilesAt(dir).texts.map(({ path }) => path)).toEqual([join(dir, 'b.yml')]);
  rmSync(join(dir, 'b.yml'));
  expect(() => requestFilesAt(dir)).toThrow('There is no request');
});

test('a file is not taken for a body because a comment or a longer name mentions it', () => {
  writeFileSync(join(dir, 'send.yaml'), 'jetlab: request # after first.yaml\nsubject: b\nbodyFile: data.yaml\n');
  for (const name of ['data.yaml', 'a.yaml', 'first.yaml']) writeFileSync(join(dir, name), 'a: 1\n');

  expect(requestFilesAt(dir).others).toEqual([join(dir, 'a.yaml'), join(dir, 'first.yaml')]);
});
