import type { PlayPlan, WireConfig } from './plan.ts';

/** The old and the new name of a service that an edit has renamed. */
export type Rename = [from: string, to: string];

/** The fields that the server refuses to change in an existing stream or consumer, with their defaults. */
const FIXED = {
  stream: { storage: 'file', persist_mode: 'default' },
  consumer: {
    ack_policy: 'explicit',
    deliver_policy: 'all',
    opt_start_seq: 0,
    opt_start_time: null,
    replay_policy: 'instant',
    mem_storage: false,
  },
};

/**
 * Returns the next plan with the old values in all fields that the server cannot change, so that the rest of an edit
 * can take effect. `kept` lists those fields, such as "storage of ORDERS".
 */
export function keepFixedFields(before: PlayPlan, next: PlayPlan): { plan: PlayPlan; kept: string[] } {
  const kept: string[] = [];
  const keep = (name: string, old: WireConfig | undefined, config: WireConfig, fixed: WireConfig): WireConfig => {
    if (old === undefined) return config;
    const changed = Object.keys(fixed).filter((key) => (old[key] ?? fixed[key]) !== (config[key] ?? fixed[key]));
    kept.push(...changed.map((key) => `${key} of ${name}`));
    return Object.fromEntries([
      ...Object.entries(config).filter(([key]) => !changed.includes(key)),
      ...Object.entries(old).filter(([key]) => changed.includes(key)),
    ]);
  };
  const streams = next.streams.map((stream) => {
    const old = before.streams.find(({ name }) => name === stream.name)?.config;
    const isQueue = [old, stream.config].some((config) => config?.['retention'] === 'workqueue');
    const fixed = { ...FIXED.stream, ...(isQueue && { retention: 'limits' }) };
    return { ...stream, config: keep(stream.name, old, stream.config, fixed) };
  });
  const lines = next.lines.map((line) => {
    const { consumer } = line;
    if (consumer === null) return line;
    const old = before.lines.find(({ key }) => key === line.key)?.consumer?.config;
    return { ...line, consumer: { ...consumer, config: keep(consumer.name, old, consumer.config, FIXED.consumer) } };
  });
  return { plan: { ...next, streams, lines, consumers: lines.flatMap(({ consumer }) => consumer ?? []) }, kept };
}

/**
 * Detects renamed services: pairs each removed service with a new service that publishes and reads the same subjects.
 */
export function findRenames(before: PlayPlan, next: PlayPlan): Rename[] {
  const added = new Set(next.services.filter((name) => !before.services.includes(name)));
  return before.services.flatMap((from): Rename[] => {
    if (next.services.includes(from)) return [];
    const work = workOf(before, from);
    const to = [...added].find((name) => workOf(next, name) === work);
    return to !== undefined && added.delete(to) ? [[from, to]] : [];
  });
}

/**
 * Carries existing bucket watches over from `before` to `next`. Each keeps its consumer and its row in the balance,
 * even if its service was renamed. A new consumer would deliver the bucket's values again.
 */
export function keepWatches(before: PlayPlan, next: PlayPlan, renames: readonly Rename[]): PlayPlan {
  const oldNames = new Map(renames.map(([from, to]) => [to, from]));
  const watches = before.lines.filter(({ consumer }) => consumer?.isWatch);
  const lines = next.lines.map((line) => {
    const { consumer, readers } = line;
    if (!consumer?.isWatch) return line;
    const [reader = ''] = readers;
    const others = watches.filter((other) => other.consumer?.stream === consumer.stream);
    const old = others.find((other) => other.readers[0] === (oldNames.get(reader) ?? reader));
    if (old !== undefined) return { ...line, key: old.key, consumer: old.consumer };
    // This watch is new. Append `_` until its consumer name is unused, because the watch of a renamed service may still
    // have that name.
    let suffix = '';
    while (others.some((other) => other.consumer?.name === consumer.name + suffix)) suffix += '_';
    const name = consumer.name + suffix;
    const config = { ...consumer.config, name, durable_name: name };
    return { ...line, key: line.key + suffix, consumer: { ...consumer, name, config } };
  });
  return { ...next, lines, consumers: lines.flatMap(({ consumer }) => consumer ?? []) };
}

function workOf({ publications, lines }: PlayPlan, service: string): string {
  const sends = publications.flatMap((publication) => (publication.service === service ? publication.element : []));
  const reads = lines.flatMap(({ readers, through, subjects }) =>
    readers.includes(service) ? JSON.stringify([through.kind === 'core' ? null : through.stream, subjects]) : [],
  );
  return JSON.stringify([sends.toSorted(), reads.toSorted()]);
}
