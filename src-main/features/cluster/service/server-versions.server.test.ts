import { expect, test } from 'vitest';
import { oldServerProgram, until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

const old = await oldServerProgram();

test.skipIf('absent' in old)(
  `the nodes go to 2.10 and back one after the other, until a stream needs a newer server${'absent' in old ? `: ${old.absent}` : ''}`,
  async () => {
    await using lab = await TestCore.ready();
    const snapshot = lab.topic('lab.snapshot', null);
    const running = () => snapshot.value.nodes.map(({ vitals }) => vitals?.version.replace(/\.\d+$/, ''));
    const newest = running()[0];
    const runs = (versions: (string | undefined)[]) =>
      until(`the nodes run ${versions.join()}`, () => running().join() === versions.join(), { lastSeen: running });
    await lab.call('stream.create', { name: 'PLAIN', subjects: ['plain'], num_replicas: 3 });

    const { release } = await lab.call('lab.useVersion', { version: '2.10', node: null });

    expect(release).toMatch(/^2\.10\.\d+$/);
    await runs(['2.10', '2.10', '2.10']);
    expect(snapshot.value.program?.version).toBe(release);

    await lab.call('lab.useVersion', { version: 'default', node: 'n2' });
    await runs(['2.10', newest, '2.10']);
    expect(snapshot.value.program?.version).toBe(release);
    expect(snapshot.value.nodes.map(({ version }) => version)).toEqual(['2.10', 'default', '2.10']);

    const ttl = { name: 'TTL', subjects: ['ttl'], num_replicas: 3, allow_msg_ttl: true };
    await expect(lab.call('stream.create', ttl)).rejects.toMatchObject({
      message: `allow_msg_ttl needs nats-server 2.11.0. This server has ${release} and ignores it.`,
    });

    // Repeat the restart until it succeeds. A 2.10 server sometimes catches up with a leader of a newer version only
    // after another restart (docs/limits.md).
    const startAgain = async () => {
      await lab.call('lab.stop', null);
      await lab.call('lab.start', null);
      return true;
    };
    await until('the mixed cluster starts', startAgain, { withinMs: 300_000 });
    await runs(['2.10', newest, '2.10']);

    await lab.call('lab.useVersion', { version: 'default', node: null });
    await runs([newest, newest, newest]);
    const plain = await until('PLAIN answers', () => lab.call('stream.get', { name: 'PLAIN' }));
    expect(plain.config.num_replicas).toBe(3);

    await lab.call('stream.create', { name: 'BATCHES', subjects: ['batches'], num_replicas: 1, allow_atomic: true });
    const refused = {
      code: 'server-version-unsafe',
      details: { version: release, since: '2.12.0', things: ['BATCHES'] },
    };
    await expect(lab.call('lab.useVersion', { version: '2.10', node: 'n1' })).rejects.toMatchObject(refused);
    await lab.call('lab.stop', null);
    await expect(lab.call('lab.useVersion', { version: '2.10', node: null })).rejects.toMatchObject(refused);
    expect(snapshot.value.nodes.map(({ version }) => version)).toEqual(['default', 'default', 'default']);
  },
);
