import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findProject } from '#platform/workspace/project-folder.ts';
import { readCase } from './case/case-file.ts';
import { requestFilesAt } from './files-of-kind.ts';
import { readProject } from './read-project.ts';
import { readBeside } from './request/request-files.ts';

const REQUEST = 'jetlab: request\nsubject: a\n';

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'jetlab-files-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Writes a sparse file of 600 MB that begins with `head`. */
function writeHuge(folder: string, name: string, head: string): string {
  const path = join(folder, name);
  writeFileSync(path, head);
  truncateSync(path, 600_000_000);
  return path;
}

test('refuses each huge file of a project by its size', () => {
  const folder = newFolder();
  const project = writeHuge(folder, 'jetlab.yaml', 'jetlab: project\n');
  const request = writeHuge(folder, 'request.yaml', REQUEST);

  expect(() => readProject(project)).toThrow(/jetlab\.yaml.* 600 MB/);
  expect(() => requestFilesAt(request)).toThrow('has 600 MB, and a request can have 200 kB');
  expect(() => requestFilesAt(folder)).toThrow(/request\.yaml.* 600 MB/);
  expect(() => readBeside(folder, 'request.yaml')).toThrow(/request\.yaml.* 600 MB/);
  expect(() => readCase(request)).toThrow('it is no case');
});

test('huge data beside requests is no error', () => {
  const folder = newFolder();
  writeHuge(folder, 'data.yaml', 'rows:\n');
  writeFileSync(join(folder, 'request.yaml'), REQUEST);

  expect(requestFilesAt(folder).texts).toEqual([{ path: join(folder, 'request.yaml'), text: REQUEST }]);
});

test.skipIf(process.platform === 'win32')('never waits for a pipe', () => {
  const folder = newFolder();
  const pipe = join(folder, 'jetlab.yaml');
  execFileSync('mkfifo', [pipe]);

  expect(findProject(folder)).toBeNull();
  for (const read of [readProject, requestFilesAt, readCase, (path: string) => readBeside(folder, path)])
    expect(() => read(pipe)).toThrow('it is a pipe or a device, not a file');
});
