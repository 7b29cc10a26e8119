import { mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CliLab } from './testing/run-cli.ts';

describe.skipIf(process.platform !== 'linux')('files that are too large, for Jetlab or for the disk', () => {
  let lab: CliLab;
  let huge: string;

  beforeAll(async () => {
    lab = await CliLab.up();
    await lab.run('kv', 'add', 'keys', '--replicas', '1');
    await lab.run('kv', 'put', 'keys', 'long', 'x'.repeat(20_000));
    huge = join(lab.workspace, 'huge.ndjson');
    // Extends the file to 600 MB with `truncateSync`, which makes it sparse, so it takes no disk space.
    writeFileSync(huge, '{"key":"a","value":"b"}\n');
    truncateSync(huge, 600_000_000);
  });

  afterAll(() => lab[Symbol.asyncDispose]());

  test.each([
    ['kv import keys', '64 MB'],
    ['kv diff keys', '64 MB'],
    ['stream apply', '16 MB'],
    ['pub a --file', '67 MB'],
    ['why --from', '16 MB'],
    ['audit --from', '256 MB'],
    ['experiment run', '200 kB'],
  ])('%s names the size and the limit', async (command, limit) => {
    const { code, err } = await lab.run(...command.split(' '), huge);

    expect(code).toBe(1);
    expect(err).toContain(`it has 600 MB, and the limit is ${limit}`);
    expect(err).not.toMatch(/bug|NDJSON/);
  });

  test.each(['jetlab kv put keys a < /dev/zero', 'jetlab stream apply /dev/zero', 'yes | jetlab kv import keys -'])(
    '%s ends at the limit',
    async (line) => {
      const { code, err } = await lab.shell(line);

      expect(code).toBe(1);
      expect(err).toMatch(/it has more than (\d+ MB), and the limit is \1/);
    },
  );

  test.each([
    ['design lint', 'dump.yaml', `[${'{"id": 1, "tags": ["a", "b"]}, '.repeat(600_000)}1]`, 'A design must be a map'],
    [
      'design lint',
      'anchors.yaml',
      `all: &all [${'{"id": 1, "tags": ["a", "b"]}, '.repeat(600_000)}1]`,
      '16 million characters',
    ],
    ['kv import keys', 'log.ndjson', 'GET /index.html 200\n'.repeat(600_000), 'none of its first 1000 lines'],
  ])('%s names the cause for a large %s of another kind', async (command, name, text, cause) => {
    const file = join(dirname(huge), name);
    writeFileSync(file, text);

    const { code, out, err } = await lab.run(...command.split(' '), file);

    expect(code).not.toBe(0);
    expect(out + err).toContain(cause);
  });

  test('a value from a slow pipe arrives whole', async () => {
    await lab.shell('(printf one; jetlab --version > /dev/null; printf two) | jetlab kv put keys slow');

    expect((await lab.run('kv', 'get', 'keys', 'slow')).out).toBe('onetwo');
  });

  test.each(['jetlab kv export keys -o /dev/full', 'jetlab kv export keys > /dev/full'])(
    '%s names the full disk',
    async (line) => {
      const { code, err } = await lab.shell(line);

      expect(code).toBe(1);
      expect(err).toContain('no space left on device');
    },
  );

  test('an export that fails halfway leaves no partial file, and keeps the earlier one', async () => {
    const folder = join(lab.workspace, 'exports');
    mkdirSync(folder);
    await lab.run('kv', 'put', 'keys', 'short', 'earlier');
    await lab.run('kv', 'export', 'keys', 'short', '-o', join(folder, 'earlier.ndjson'));
    const earlier = readFileSync(join(folder, 'earlier.ndjson'), 'utf8');
    // `ulimit -f` simulates a full disk: a write fails after a part of the data was written.
    const limited = (rest: string) => lab.shell(`cd '${folder}'; ulimit -f 8; jetlab kv ${rest}`);

    const answers = [
      await limited('export keys -o earlier.ndjson'),
      await limited('export keys -o new.ndjson'),
      await limited('get keys long > ../value'),
    ];

    for (const answer of answers)
      expect(answer).toMatchObject({ code: 1, err: expect.stringContaining('file too large') });
    expect(readdirSync(folder)).toEqual(['earlier.ndjson']);
    expect(readFileSync(join(folder, 'earlier.ndjson'), 'utf8')).toBe(earlier);
  });
});
