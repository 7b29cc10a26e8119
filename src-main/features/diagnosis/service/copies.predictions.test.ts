import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager, type JetStreamManager, type StreamConfig } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer, findTestBlock, until } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';

/*
 * Combines each kind of mirror and source with each failure, on remote servers, and then publishes one more message to
 * the origin. Jetlab must report a problem if and only if that message is not copied.
 */
const HUB = { api: '$JS.hub.API' };
/**
 * How long the test waits for a message to be copied. It is longer than the time after which Jetlab reports a copy as
 * behind.
 */
const LATE_MS = 3_500;

const KINDS: Record<string, (origin: string, filter: string) => object> = {
  mirror: (name) => ({ mirror: { name } }),
  'filtered mirror': (name, filter) => ({ mirror: { name, filter_subject: filter } }),
  'mirror on an edge': (name) => ({ mirror: { name, external: HUB } }),
  source: (name) => ({ sources: [{ name }] }),
  'filtered source': (name, filter) => ({ sources: [{ name, filter_subject: filter }] }),
  'renamed source': (name, src) => ({ sources: [{ name, subject_transforms: [{ src, dest: `new.${name}` }] }] }),
  'two sources': (name) => ({ sources: [{ name: 'OTHER' }, { name }] }),
  'source on an edge': (name) => ({ sources: [{ name, external: HUB }] }),
};

interface Fate {
  copy?: object;
  isMisspelt?: true;
  happens?(manager: JetStreamManager, origin: StreamConfig): Promise<unknown>;
}

const FATES: Record<string, Fate> = {
  nothing: {},
  'keeps few': { copy: { max_msgs: 1 } },
  'origin purged': { happens: (manager, { name }) => manager.streams.purge(name) },
  'origin deleted': { happens: (manager, { name }) => manager.streams.delete(name) },
  'origin created again': {
    happens: (manager, config) => manager.streams.delete(config.name).then(() => manager.streams.add(config)),
  },
  'copy full': { copy: { max_msgs: 2, discard: 'new' } },
  'filter misspelt': { isMisspelt: true },
};

test('a copy is found wrong exactly where a new message of its origin does not arrive', async () => {
  const leafPort = (await findTestBlock(['n1'])).nodes['n1']?.route;
  await using hub = await ConfiguredServer.start(
    `leafnodes { listen: "127.0.0.1:${leafPort}" }\nserver_name: hub`,
    undefined,
    { jetstream: 'domain: hub' },
  );
  await using edge = await ConfiguredServer.start(
    `leafnodes { remotes: [{ url: "nats://127.0.0.1:${leafPort}" }] }\nserver_name: edge`,
    undefined,
    { jetstream: 'domain: edge' },
  );
  const [connection, atEdge] = await Promise.all([hub.connect(), edge.connect()]);
  const managers = { hub: await jetstreamManager(connection), edge: await jetstreamManager(atEdge) };
  await until('the edge reaches the hub', () => atEdge.request(`${HUB.api}.INFO`).catch(() => null));
  await managers.hub.streams.add({ name: 'OTHER', subjects: ['other'] });
  await using core = await openWith({
    hub: { url: `127.0.0.1:${hub.clientPort}` },
    edge: { url: `127.0.0.1:${edge.clientPort}` },
  });
  const publish = (subject: string, text = '') => jetstream(connection, { timeout: 20_000 }).publish(subject, text);
  const all = Object.entries(KINDS)
    .flatMap(([kind, make]) =>
      Object.entries(FATES).map(([fate, how]) => ({ what: `${kind}, ${fate}`, kind, make, ...how })),
    )
    .map((item, at) => ({
      ...item,
      origin: `O${at}`,
      name: `C${at}`,
      site: item.kind.includes('edge') ? ('edge' as const) : ('hub' as const),
    }));
  const hasLast = async ({ name, site }: (typeof all)[number]): Promise<boolean> => {
    const last = await managers[site].streams.getMessage(name, { last_by_subj: '>' });
    return last?.string() === 'last';
  };

  await Promise.all(
    all.map(async ({ origin, name, site, make, copy, isMisspelt, happens }) => {
      const { config } = await managers.hub.streams.add({ name: origin, subjects: [`${origin}.*`] });
      for (const to of ['b', 'a', 'a', 'b']) await publish(`${origin}.${to}`);
      await managers[site].streams.add({ name, ...make(origin, `${origin}${isMisspelt ? 's' : ''}.a`), ...copy });
      await until(`${name} has contact`, async () => {
        const { mirror, sources = [], state } = await managers[site].streams.info(name);
        return isMisspelt ? [mirror ?? [], sources].flat().every(({ active }) => active >= 0) : state.last_seq >= 2;
      });
      await happens?.(managers.hub, config);
      await publish(`${origin}.a`, 'last').catch(() => undefined);
    }),
  );
  await delay(LATE_MS);

  const wrong: string[] = [];
  const found = new Set<string>();
  /** Diagnoses a stream, and retries while the state of an origin is unknown, as it can be on a busy machine. */
  const diagnose = (site: string, stream: string) =>
    until(`the origins of ${stream} answer`, async () => {
      const { findings } = await core.core
        .hostFor('cli', `context/${site}`)
        .call('diagnosis.asset', { kind: 'stream', stream });
      return JSON.stringify(findings).includes('could not compare the two') ? null : findings;
    });
  await Promise.all(
    all.map(async (item) => {
      const before = await hasLast(item);
      const findings = await diagnose(item.site, item.name);
      const differs = findings.find(({ code }) => code === 'stream.copy-differs');
      if (differs) found.add(item.what);
      // Count a mismatch only if `hasLast` is the same before and after the diagnosis. It can change in between if the
      // mirror or source reconnects.
      if (before === (await hasLast(item)) && before === (differs !== undefined))
        wrong.push(`${item.what}: ${findings.map(({ cause }) => cause).join(' ')}`);
    }),
  );
  const audit = await core.core.hostFor('cli', 'context/hub').call('health.audit', null);
  const accused = audit.findings.flatMap(({ code, about }) =>
    code === 'JETSTREAM_015' && about.kind === 'stream' ? all.filter(({ name }) => name === about.stream) : [],
  );

  // Publish until the recreated origin has passed the mirror's last sequence. The mirror then looks healthy, although
  // its first four messages are from the deleted stream.
  const again = all.find(({ what }) => what === 'mirror, origin created again') ?? all[0];
  for (let more = 0; more < 3; more += 1) await publish(`${again?.origin}.a`);
  const findings = await diagnose('hub', again?.name ?? '');
  expect(findings[0]?.cause).toMatch(/^Message 1 of C\d+ is another one than message 1 of its origin/);

  console.log(`${all.length} copies, ${found.size} differ from their origin, ${wrong.length} judged wrongly`);
  expect(wrong).toEqual([]);
  expect(accused.map(({ what }) => what).filter((what) => !found.has(what))).toEqual([]);
  expect(accused.map(({ what }) => what)).toEqual(
    expect.arrayContaining(['mirror, origin created again', 'filtered source, filter misspelt']),
  );
});
