import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import { assistantOf } from './testing/assistant.ts';

test(
  'answers stay short and true with a message of 8 MB, a lab that restarts, and 1,000 streams',
  { timeout: 900_000 },
  async () => {
    await using lab = await CliLab.up();
    await using assistant = await assistantOf(lab);
    const [settings, large] = [join(lab.workspace, 'own.conf'), join(lab.workspace, 'large.txt')];
    writeFileSync(settings, 'max_payload: 8MB\n');
    writeFileSync(large, `${'a'.repeat(2_000)}second part`.padEnd(8_000_000, 'z'));
    await lab.json('config', settings);
    await assistant.call('configure', { stream: { name: 'LARGE', subjects: ['large'], num_replicas: 1 } });
    await lab.json('pub', 'large', '--file', large, '--timeout', '60s');

    const read = (input: object) => assistant.call('read_messages', { stream: 'LARGE', ...input });
    expect(await read({})).toMatchObject({ messages: [{ size: 8_000_000, cut: true }] });
    expect(await read({ seq: 1 })).toMatchObject({
      size: 8_000_000,
      data: 'a'.repeat(2_000),
      cut: expect.stringContaining('skip 2000'),
    });
    expect(await read({ seq: 1, skip: 2_000, chars: 11 })).toMatchObject({ data: 'second part' });

    await lab.json('down');
    const { url, lab: news } = await assistant.call<{ url: string; lab: string }>('status');
    expect(news).toContain('started');
    // The assistant created the stream, but the user published its message, so `clean_up` must tell the two apart.
    expect(await assistant.call('clean_up')).toMatchObject({
      deleted: [],
      notDeleted: [{ name: 'LARGE', left: expect.stringContaining('Others have added') }],
    });

    const connection = await connect({ servers: url.split(',') });
    const { streams } = await jetstreamManager(connection, { timeout: 60_000 });
    await streams.delete('LARGE');
    for (let first = 0; first < 1_000; first += 20) {
      const names = Array.from({ length: 20 }, (_, i) => `S${String(first + i).padStart(4, '0')}`);
      await Promise.all(names.map((name) => streams.add({ name, subjects: [name], storage: 'memory' })));
    }
    await connection.close();
    const list = (input: object) =>
      assistant.call<{ total: number; rows: { name: string }[]; more?: string }>('list', { what: 'streams', ...input });
    await until('1,000 streams', async () => (await list({})).total === 1_000, ASKED);
    const names: string[] = [];
    for (let hasMore = true; hasMore;) {
      const page = await list({ offset: names.length, limit: 200 });
      expect(JSON.stringify(page).length).toBeLessThan(15_000);
      names.push(...page.rows.map(({ name }) => name));
      hasMore = page.more !== undefined;
    }
    expect(new Set(names).size).toBe(1_000);
    expect(JSON.stringify(await assistant.call('why')).length).toBeLessThan(15_000);
  },
);
