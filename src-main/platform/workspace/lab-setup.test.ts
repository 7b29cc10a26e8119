import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { OPEN_ACCESS } from '#broker/cluster/access/model/lab-access.ts';
import { caseCount } from '#broker/testing/case-count.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { PORT_BASE_KEY } from '#features/cluster/service/store-keys.ts';
import { TimelineStore } from '#features/timeline/service/timeline-store.ts';
import { workspaceFiles, type WorkspaceFiles } from './paths.ts';
import { Workspace } from './workspace.ts';

const SAVED = { size: 1, mode: 'users', lines: 'max_payload: 2MB' };

/** A workspace whose lab of one node has run with logins. */
function usedWorkspace(root: string): WorkspaceFiles {
  const workspace = Workspace.open(root);
  workspace.setup.write('size', 1);
  workspace.setup.write('access', { ...OPEN_ACCESS, mode: 'users' });
  workspace.setup.write('own-config', SAVED.lines);
  workspace.lab.write(PORT_BASE_KEY, 4222);
  workspace.close();
  mkdirSync(join(root, 'lab/n1/store'), { recursive: true });
  writeFileSync(join(root, 'lab/n1/nats-server.conf'), 'server_name: n1\n');
  return workspaceFiles(root);
}

function reopen(root: string) {
  const workspace = Workspace.open(root);
  const { setup, notices } = workspace;
  const found = { size: setup.read('size'), mode: setup.read('access')?.mode, lines: setup.read('own-config') };
  new TimelineStore(workspace.database).newest(10);
  workspace.close();
  return { setup: setup.isKnown ? found : 'unknown', notices };
}

function runSql(files: WorkspaceFiles, sql: string): void {
  const database = new Database(files.database);
  database.exec(sql);
  database.close();
}

/** Turns the workspace into one from a version of Jetlab that had no `setup.json`. */
function forgetFile(files: WorkspaceFiles): void {
  rmSync(files.setup);
  runSql(files, "DELETE FROM lab_state WHERE key = 'setup-digest'");
}

const damages = fc.oneof(
  fc.constant(() => null),
  fc.nat().map((at) => (bytes: Buffer) => bytes.subarray(0, at % (bytes.length - 1))),
  fc
    .tuple(fc.nat(), fc.integer({ min: 1, max: 3_000 }), fc.constantFrom(0, 0xff))
    .map(([at, length, byte]) => (bytes: Buffer) => {
      // Leave the database's header intact: it has the schema version, and a newer version would be refused.
      const from = Math.max(bytes.length > 4_096 ? 100 : 0, at % (bytes.length - 1));
      return bytes.fill(byte, from, Math.min(bytes.length, from + length));
    }),
);

function damage(path: string, change: (bytes: Buffer) => Buffer | null): void {
  const bytes = change(readFileSync(path));
  if (bytes === null) rmSync(path);
  else writeFileSync(path, bytes);
}

test.each(['database', 'setup'] as const)('the setup outlives any damage of the %s file', async (file) => {
  await fc.assert(
    fc.property(damages, (change) => {
      using folder = tempFolder();
      damage(usedWorkspace(folder.path)[file], change);

      expect(reopen(folder.path).setup).toEqual(SAVED);
      expect(reopen(folder.path)).toEqual({ setup: SAVED, notices: [] });
    }),
    { numRuns: caseCount(25) },
  );
});

test('with both files damaged, the setup is the saved one or unknown, also at the next start', async () => {
  await fc.assert(
    fc.property(damages, damages, (ofDatabase, ofFile) => {
      using folder = tempFolder();
      const files = usedWorkspace(folder.path);
      damage(files.database, ofDatabase);
      damage(files.setup, ofFile);

      const { setup } = reopen(folder.path);

      expect([SAVED, 'unknown']).toContainEqual(setup);
      expect(reopen(folder.path).setup).toEqual(setup);
    }),
    { numRuns: caseCount(25) },
  );
});

test('a workspace of an older version gets the file, and then outlives its database', () => {
  using folder = tempFolder();
  const files = usedWorkspace(folder.path);
  forgetFile(files);

  expect(reopen(folder.path)).toEqual({ setup: SAVED, notices: [] });
  rmSync(files.database);

  expect(reopen(folder.path)).toEqual({ setup: SAVED, notices: [expect.stringContaining('missing or empty')] });
});

test.each([
  ['its database is damaged', (files: WorkspaceFiles) => writeFileSync(files.database, 'no database'.repeat(100))],
  [
    'a value is damaged',
    (files: WorkspaceFiles) => runSql(files, "UPDATE lab_state SET value = '{' WHERE key = 'access'"),
  ],
])('the setup of an older workspace is unknown if %s, until the user writes it', (_, harm) => {
  using folder = tempFolder();
  const files = usedWorkspace(folder.path);
  forgetFile(files);
  harm(files);

  const workspace = Workspace.open(folder.path);
  expect(() => workspace.setup.write('persistence', 'ephemeral')).toThrow(
    expect.objectContaining({ code: 'lab-setup-unknown', help: expect.stringContaining('{"version":1,"size":1}') }),
  );
  expect(workspace.notices.join()).not.toContain('streams are untouched');
  const kept = readdirSync(folder.path).find((name) => name.includes('.damaged-'));
  expect(() => workspace.setup.requireKnown()).toThrow(kept ?? /its files are unchanged\.$/);
  workspace.close();

  writeFileSync(files.setup, '{"version":1,"size":1}');
  expect(reopen(folder.path).setup).toMatchObject({ size: 1, mode: undefined });
});

test('an old copy of the database does not bring its shape back', () => {
  using folder = tempFolder();
  const files = usedWorkspace(folder.path);
  copyFileSync(files.database, `${files.database}.copy`);
  const workspace = Workspace.open(folder.path);
  workspace.setup.write('size', 5);
  workspace.close();

  copyFileSync(`${files.database}.copy`, files.database);

  expect(reopen(folder.path)).toEqual({
    setup: { ...SAVED, size: 5 },
    notices: [expect.stringContaining('differed in size')],
  });
  expect(JSON.parse(readFileSync(`${files.setup}.earlier`, 'utf8'))).toMatchObject({ size: 1 });
});

test('what a file written by hand leaves out comes from the database', () => {
  using folder = tempFolder();
  writeFileSync(usedWorkspace(folder.path).setup, '{"version":1}');

  expect(reopen(folder.path)).toEqual({ setup: SAVED, notices: [] });
});

test('a damaged lock file is replaced, and a folder in place of the database is named', () => {
  using folder = tempFolder();
  const files = usedWorkspace(folder.path);
  writeFileSync(files.lock, 'no database'.repeat(800));
  expect(reopen(folder.path)).toEqual({ setup: SAVED, notices: [] });

  rmSync(files.database);
  mkdirSync(files.database);
  expect(() => reopen(folder.path)).toThrow(/jetlab\.db: it is not a file/);
});

test('a missing file is restored from the database, and the user is told who gets in', () => {
  using folder = tempFolder();
  rmSync(usedWorkspace(folder.path).setup);

  expect(reopen(folder.path).notices).toEqual([expect.stringMatching(/was missing.*1 node, and clients need a login/)]);
});
