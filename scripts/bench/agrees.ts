import { setTimeout as delay } from 'node:timers/promises';
import { AckPolicy, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openBrowser } from './open-browser.ts';
import { spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

/** The changes of one screen are spread over this time, so that they do not keep step with a poll. */
const SPREAD_MS = 2_000;

/** Measures the time from a change by the official client until an open screen shows it. */
export async function agrees({ rounds }: { rounds: number }): Promise<object> {
  using folder = tempFolder('jetlab-agrees-');
  await using browser = await openBrowser();
  await using lab = await WebLab.start(folder.path);
  await using client = await connect({ servers: lab.clientUrls });
  const { streams, consumers } = await jetstreamManager(client);
  await streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  const kv = await new Kvm(client).create('settings', { replicas: 3 });
  const objects = await new Objm(client).create('files', { replicas: 3 });
  const publish = (name: string) => jetstream(client).publish(`orders.${name}`);
  const purge = (name: string) => streams.purge('ORDERS', { filter: `orders.${name}` });

  /** For each screen: what puts a name on it, and what takes the name away. */
  const screens: Record<string, [add: (name: string) => Promise<unknown>, remove: (name: string) => Promise<unknown>]> =
    {
      '/streams': [(name) => streams.add({ name }), (name) => streams.delete(name)],
      '/streams/ORDERS/overview': [publish, purge],
      '/streams/ORDERS/messages': [publish, purge],
      '/streams/ORDERS/consumers': [
        (name) => consumers.add('ORDERS', { durable_name: name, ack_policy: AckPolicy.Explicit }),
        (name) => consumers.delete('ORDERS', name),
      ],
      '/kv/settings': [(name) => kv.put(name, '1'), (name) => kv.purge(name)],
      '/objects/files': [(name) => objects.putBlob({ name }, Buffer.from('1')), (name) => objects.delete(name)],
    };

  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await page.getByRole('heading', { name: 'Cluster', level: 1 }).waitFor();
  const msUntil = async (change: () => Promise<unknown>, name: string, isShown: boolean): Promise<number> => {
    await change();
    const changedAt = performance.now();
    await page.waitForFunction(
      ([text, wanted]) => {
        const count = (selector: string) =>
          (document.querySelector<HTMLElement>(selector)?.innerText ?? '').split(text).length - 1;
        // A bucket's log of changes goes on naming a key that is gone.
        return count('main') > count('main [aria-label="Watch"]') === wanted;
      },
      [name, isShown] as const,
    );
    return performance.now() - changedAt;
  };
  const figures: Record<string, object> = {};
  for (const [path, [add, remove]] of Object.entries(screens)) {
    await page.goto(new URL(path, lab.url).href);
    const times: number[] = [];
    for (let round = 0; round < rounds; round++) {
      const name = `round${round}x`;
      await delay(SPREAD_MS * (1 + round / rounds));
      times.push(await msUntil(() => add(name), name, true));
      await delay((SPREAD_MS * round) / rounds);
      times.push(await msUntil(() => remove(name), name, false));
    }
    figures[path] = spread(times, 0);
  }
  return { unit: 'ms', ...figures, wanted: '≤ 1,000' };
}
