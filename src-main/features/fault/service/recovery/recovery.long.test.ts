import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import { until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';

const MINUTE_MS = 60_000;

test(
  'a rescued region stays able to change streams after the 5 minutes of a rescue',
  { timeout: 900_000 },
  async () => {
    await using lab = await shapedLab(NAMED_SHAPES.regions);
    const copies = lab.topic('recovery.copies', null);
    const [east, west] = await Promise.all([lab.connect(['n1']), lab.connect(['n4'])]);
    const placement = { cluster: 'east', tags: [] };
    await (await jetstreamManager(east)).streams.add({ name: 'ORDERS', subjects: ['orders'], placement });
    await lab.host.call('recovery.protect', { stream: 'ORDERS', region: 'west' });
    await until('the copy is complete', () => copies.value[0]?.missing === 0, { withinMs: MINUTE_MS });
    const link = { site: 'west' };
    await lab.host.call('fault.inject', { recipe: { kind: 'link.cut', link }, boundMs: 10 * MINUTE_MS });
    await lab.host.call('recovery.takeOver', { copy: 'ORDERS_WEST', rescue: true });

    const manager = await jetstreamManager(west, { timeout: 2_000 });
    const isLed = () =>
      manager.streams
        .names()
        .next()
        .then(
          () => true,
          () => false,
        );
    await until('the rescue has ended', async () => !(await isLed()), { withinMs: 7 * MINUTE_MS, everyMs: 1_000 });
    await until('the region has a leader again', isLed, { withinMs: MINUTE_MS });
    const added = await manager.streams.add({
      name: 'LATER',
      subjects: ['later'],
      placement: { cluster: 'west', tags: [] },
    });
    expect(added.config.name).toBe('LATER');
  },
);
