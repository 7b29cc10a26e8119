import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isJetlabError } from '#basics/errors/errors.ts';
import { programName } from '../program/program-name.ts';
import { PINNED_VERSION } from '../program/server-version.ts';
import { resolveServerProgram } from '../resolve-server-program.ts';
import { archiveName, publishRelease } from '../testing/release-server.ts';
import { temporaryFolder } from '../testing/stand-in.ts';
import { cache } from './cache.ts';
import { fetchRelease, officialRelease, pickArchive } from './official-release.ts';

const posix = process.platform !== 'win32';
const stem = `nats-server-v${PINNED_VERSION}`;
const digest = 'ab'.repeat(32);

test('picks the archive for the machine and prefers tar.gz to zip', () => {
  const sums = [
    `${digest}  ${stem}-linux-arm64.tar.gz`,
    `${'cd'.repeat(32)}  ${stem}-linux-amd64.zip`,
    `${digest.toUpperCase()}  ${stem}-linux-amd64.tar.gz`,
    `${digest} *${stem}-windows-amd64.zip`,
  ].join('\n');

  expect(pickArchive(sums, { platform: 'linux', arch: 'x64' })).toEqual({
    name: `${stem}-linux-amd64.tar.gz`,
    sha256: digest,
  });
  expect(pickArchive(sums, { platform: 'win32', arch: 'x64' }).name).toBe(`${stem}-windows-amd64.zip`);
  expect(() => pickArchive(sums, { platform: 'aix', arch: 'ppc64' })).toThrow('no archive for aix-ppc64');
});

test.runIf(posix)('verifies and installs a release, and finds it in the cache the next time', async () => {
  await using folder = await temporaryFolder();
  await using release = await publishRelease(`#!/bin/sh\necho "nats-server: v${PINNED_VERSION}"\n`);
  const steps: string[] = [];
  const context = { cacheDir: folder.dir, env: {}, onProgress: (p: { text: string }) => void steps.push(p.text) };

  const fetched = await resolveServerProgram(context, [cache, officialRelease({ releases: release.url })]);
  const cached = await resolveServerProgram(context, [cache]);

  expect(fetched).toMatchObject({ source: 'fetched', version: PINNED_VERSION, verification: 'published SHA-256' });
  expect(cached).toEqual({ ...fetched, source: 'cache' });
  expect(steps).toContain(`Fetching nats-server ${PINNED_VERSION} (official release)`);
});

test.runIf(posix)(
  'a wanted line is its last release, and never becomes the program of a lab without a wish',
  async () => {
    await using folder = await temporaryFolder();
    await using release = await publishRelease('#!/bin/sh\necho "nats-server: v2.12.15"\n', { version: '2.12.15' });
    const context = { cacheDir: folder.dir, env: {}, onProgress: () => undefined };
    const sources = [cache, officialRelease({ releases: release.url })];

    const fetched = await resolveServerProgram({ ...context, version: '2.12' }, sources);

    expect(fetched).toMatchObject({ version: '2.12.15', verification: 'published SHA-256' });
    expect(await resolveServerProgram({ ...context, version: '2.12.15' }, [cache])).toMatchObject({ source: 'cache' });
    await expect(resolveServerProgram(context, [cache])).rejects.toMatchObject({ code: 'server-program-missing' });
  },
);

test.runIf(posix)('downloads at the same time end with the same verified file', async () => {
  await using folder = await temporaryFolder();
  await using release = await publishRelease(`#!/bin/sh\necho "nats-server: v${PINNED_VERSION}"\n`);
  const context = { cacheDir: folder.dir, env: {}, onProgress: () => undefined };
  const source = officialRelease({ releases: release.url });

  const programs = await Promise.all([1, 2, 3].map(() => resolveServerProgram(context, [source])));

  expect(new Set(programs.map((program) => program.path)).size).toBe(1);
  expect(await resolveServerProgram(context, [cache])).toMatchObject({ sha256: programs[0]?.sha256 });
});

test('refuses an archive with a wrong digest and reports the reason', async () => {
  await using folder = await temporaryFolder();
  await using release = await publishRelease('#!/bin/sh\n', { sums: `${digest}  ${archiveName()}` });
  const context = { cacheDir: folder.dir, env: {}, onProgress: () => undefined };

  const failure = await resolveServerProgram(context, [cache, officialRelease({ releases: release.url })]).catch(
    (error: unknown) => error,
  );

  expect(isJetlabError(failure, 'server-program-missing')).toBe(true);
  expect(failure).toMatchObject({
    details: {
      tried: [expect.stringContaining('no verified copy'), expect.stringContaining('the published one is abab')],
    },
  });
});

test('fetches the program of another platform without running it', async () => {
  await using folder = await temporaryFolder();
  await using release = await publishRelease('not for this machine');

  const path = await fetchRelease({
    machine: process,
    dir: folder.dir,
    onProgress: () => undefined,
    releases: release.url,
  });

  expect(path).toBe(join(folder.dir, programName()));
  expect(await readFile(path, 'utf8')).toBe('not for this machine');
});
