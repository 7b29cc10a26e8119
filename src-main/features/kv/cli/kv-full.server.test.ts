import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import type { Verdict } from '#features/diagnosis/model/finding.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

const DELETES = /discard=old|stream purge|max_age|oldest|Delete what|delete keys|history of the bucket/i;

const waysOf = ({ findings }: Verdict) => findings.flatMap(({ ways }) => ways);

async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

/** Repeats a write until the stream refuses it. */
async function fill(write: (count: number) => Promise<unknown>): Promise<void> {
  const forever = async (): Promise<void> => {
    for (let count = 0; ; count += 1) await write(count);
  };
  await expect(forever()).rejects.toThrow('maximum bytes exceeded');
}

test('no way out of a full bucket or object store deletes live data', async () => {
  await using lab = await CliLab.up();
  const app = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  await using _ = { [Symbol.asyncDispose]: () => app.close() };
  const locks = await new Kvm(app).create('locks', { replicas: 3, max_bytes: 8_000 });
  await locks.put('owner', 'needed');
  await fill(async (count) => {
    await locks.put(`job.${count}`, 'mine');
    await locks.purge(`job.${count}`);
  });
  await fill((count) => locks.put(`k${count}`, ''));
  const live = await collect(await locks.keys());
  const markers = (await locks.status()).values - live.length;
  const named = `${markers} of ${markers + live.length} messages are markers of deleted keys`;

  await until(
    'the list has the bucket',
    async () => (await lab.run('kv', 'ls')).out.includes(` ${markers + live.length} `),
    ASKED,
  );
  expect((await lab.run('kv', 'ls')).out).toMatch(new RegExp(`locks +${live.length} +${markers} `));
  expect(await lab.json('kv', 'ls')).toMatchObject([{ subjects: markers + live.length, keys: live.length, markers }]);
  for (const write of [
    ['put', 'locks', 'new', 'x'],
    ['del', 'locks', 'owner'],
    ['purge', 'locks', 'owner'],
  ]) {
    const { code, err } = await lab.run('kv', ...write);
    expect(code).toBe(1);
    expect(err).toContain(`the markers of ${markers} deleted keys`);
    expect(err).toContain('jetlab kv compact locks --confirm locks');
    expect(err).not.toMatch(DELETES);
  }
  const published = await lab.run('pub', '$KV.locks.new', 'x');
  expect(published.out + published.err).toContain('jetlab kv compact');
  const ofPublish = JSON.parse((await lab.run('why', 'publish', '$KV.locks.job.new', '--json')).out) as Verdict;
  const ofBucket = JSON.parse((await lab.run('why', 'kv/locks', '--json')).out) as Verdict;
  for (const verdict of [ofPublish, ofBucket]) {
    expect(verdict.findings.map(({ cause }) => cause).join(' ')).toContain(named);
    expect(JSON.stringify(waysOf(verdict))).not.toMatch(DELETES);
  }
  expect((await lab.run('kv', 'compact', 'locks', '--confirm', 'other')).err).toContain('Nothing was changed');
  expect((await lab.run('kv', 'compact', 'locks', '--confirm', 'locks', '--older-than', '1h')).out).toContain(
    'Removed 0 markers',
  );

  const [compact, ...others] = waysOf(ofPublish);
  expect((await lab.shell(String(compact?.command))).out).toBe(
    `Removed ${markers} markers of deleted keys from locks.\n`,
  );
  expect((await lab.run('kv', 'put', 'locks', 'new', 'x')).code).toBe(0);
  for (const { command } of [...others, ...waysOf(ofBucket)].filter((way) => way.command !== null))
    expect(await lab.shell(String(command))).toMatchObject({ code: 0 });
  await fill((count) => locks.put(`more.${count}`, 'x'.repeat(500)));
  expect(await collect(await locks.keys())).toEqual(expect.arrayContaining(live));

  const files = await new Objm(app).create('files', { max_bytes: 4_000 });
  await fill((count) => files.putBlob({ name: `file-${count}` }, new Uint8Array(500)));
  const ofStore = JSON.parse(
    (await lab.run('why', 'publish', '$O.files.C.x', '--size', '4000', '--json')).out,
  ) as Verdict;
  expect(waysOf(ofStore).map(({ text }) => text)).toEqual([expect.stringMatching(/^Raise the limit/)]);
  const upload = await lab.run('obj', 'put', 'files', import.meta.filename);
  expect(upload.err).toContain('raise its maximum size');
  expect(upload.err).not.toMatch(DELETES);
});

test('an import whose host is killed is on the timeline', async () => {
  await using lab = await CliLab.up();
  await lab.run('kv', 'add', 'many');
  const file = join(lab.workspace, 'many.env');
  writeFileSync(file, Array.from({ length: 300_000 }, (_, count) => `K${count}=v\n`).join(''));
  const app = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const firstWrite = app.subscribe('$KV.many.>', { max: 1 });
  await app.flush();
  const { pid } = JSON.parse(readFileSync(join(lab.workspace, 'run.json'), 'utf8')) as { pid: number };

  const running = lab.start('kv', 'import', 'many', file);
  await collect(firstWrite);
  process.kill(pid, 'SIGKILL');
  await Promise.all([running.ended(), app.close()]);
  const start = await lab.run('up', '--detach');
  expect(start.out).toContain('Jetlab stopped during the import of 300,000 keys into many.');

  const listing = lab.start('events', '--json');
  await listing.ended();
  expect(listing.items<TimelineEvent>().find(({ kind }) => kind === 'kv.import')).toMatchObject({
    title: 'Import of 300,000 keys into many',
    text: expect.stringContaining('Jetlab stopped before this ended'),
    endedAt: null,
    open: false,
  });
});
