import { formatCountOf } from '#basics/text/count.ts';
import { listed, storeFacts } from '../system/cards.ts';
import { bundled, type Hop } from '../system/drawing.ts';
import type { System } from '../system/system.ts';

/**
 * Returns a C4 container diagram for Mermaid. Mermaid 11 reads any line with "direction LR" as a statement, even inside
 * quotes, so an invisible word joiner is put between the two words.
 */
export function c4Mermaid(system: System): string {
  return [
    'C4Container',
    `title ${plain(system.name).replaceAll(/[#;:]/g, ' ').trim() || 'System'}`,
    ...containers(system),
    '',
  ]
    .join('\n')
    .replaceAll(/direction(?=\s+(?:TB|TD|BT|RL|LR))/g, 'direction\u2060');
}

/** A container diagram of the C4 model for PlantUML, which has C4 in its standard library. */
export function c4PlantUml(system: System): string {
  return [
    '@startuml',
    '!include <C4/C4_Container>',
    `title ${plain(system.name) || 'System'}`,
    ...containers(system),
    '@enduml',
    '',
  ].join('\n');
}

/**
 * Returns the C4 lines that Mermaid and PlantUML share: services grouped by owner, streams as queues, and buckets as
 * databases.
 */
function containers({ services, stores, routes, bucketUses }: System): string[] {
  const ids = new Map([
    ...services.map(({ name }, at) => [`service ${name}`, `service${at}`] as const),
    ...stores.map(({ name }, at) => [`stream ${name}`, `stream${at}`] as const),
  ]);
  const call = (macro: string, id: string | undefined, ...texts: string[]): string =>
    `${macro}(${[id, ...texts.map((text) => `"${plain(text) || ' '}"`)].join(', ')})`;
  const boundary = (id: string, name: string, inside: string[]): string[] =>
    inside.length === 0 ? [] : [`${call('System_Boundary', id, name)} {`, ...inside.map((line) => `  ${line}`), '}'];
  const own = Map.groupBy(
    services.filter((service) => !service.isExternal),
    (service) => service.group ?? service.owner,
  );
  const hops = routes.flatMap((route): Hop[] => {
    const keys = [
      route.publisher && `service ${route.publisher.name}`,
      ...route.stores.map(({ name }) => `stream ${name}` as const),
      route.reader && `service ${route.reader.name}`,
    ];
    const known = keys.flatMap((key) => ids.get(key as `service ${string}`) ?? []);
    return known
      .slice(1)
      .flatMap((to, at) =>
        to === known[at] ? [] : [{ from: known[at] ?? '', to, route, isCore: route.stores.length === 0 }],
      );
  });
  return [
    ...services
      .filter((service) => service.isExternal)
      .map(({ name, description }) => call('System_Ext', ids.get(`service ${name}`), name, description)),
    ...[...own].flatMap(([team, members], at) => {
      const lines = members.map(({ name, description }) =>
        call('Container', ids.get(`service ${name}`), name, 'Service', description),
      );
      return team === null ? lines : boundary(`team${at}`, team, lines);
    }),
    ...boundary(
      'nats',
      'NATS JetStream',
      stores.map((store) =>
        call(
          store.kind === 'stream' ? 'ContainerQueue' : 'ContainerDb',
          ids.get(`stream ${store.name}`),
          store.label,
          store.kind,
          storeFacts(store).join(', '),
        ),
      ),
    ),
    ...bundled(hops).map(({ from, to, subjects, isCore }) => {
      const domains = listed([...new Set(subjects.map((subject) => subject.domain))], 2);
      const what =
        subjects.length === 1
          ? (subjects[0]?.name ?? '')
          : `${formatCountOf(subjects.length, 'subject')} of ${domains}`;
      return call('Rel', `${from}, ${to}`, what, isCore ? 'core NATS' : 'JetStream');
    }),
    ...bucketUses.map(({ service, store, use }) => {
      const ends = [ids.get(`service ${service.name}`), ids.get(`stream ${store.name}`)];
      return call('Rel', (use === 'put' ? ends : ends.toReversed()).join(', '), use, 'JetStream');
    }),
  ];
}

/**
 * Replaces special characters with look-alikes. Neither Mermaid nor PlantUML can escape inside quotes, and PlantUML
 * would interpret `%function()`, `<tags>` and `[[links]]`.
 */
function plain(text: string): string {
  const alike: Record<string, string> = { '"': '”', '<': '‹', '%': '％', $: '＄', '\\': '＼', '[': '［' };
  return text
    .replaceAll(/["<%$\\[]/g, (letter) => alike[letter] ?? '')
    .replaceAll(/\p{Cc}+/gu, ' ')
    .trim();
}
