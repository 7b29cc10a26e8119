import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import {
  consumerFilters,
  isServerField,
  streamSubjects,
  type PlannedConsumer,
} from '#features/design/model/document.ts';
import { originsOf } from '#features/design/model/system/routes.ts';
import type { ElementId, Store } from '#features/design/model/system/system.ts';
import { isLimit, type PlanConsumer, type PlanStream, type WireConfig } from './plan.ts';

/** Adds a note for the user about a difference between the design and the way Jetlab plays it. */
export type AddNote = (element: ElementId | null, text: string) => void;

/**
 * The consumer fields that Play removes because stand-ins do not support them. Each key is the text of the note for the
 * user.
 */
const UNPLAYED = {
  'is a push consumer, and plays as a pull consumer': [
    'deliver_subject',
    'deliver_group',
    'flow_control',
    'idle_heartbeat',
    'rate_limit_bps',
  ],
  'plays without its priority groups': ['priority_groups', 'priority_policy', 'priority_timeout'],
};

/** The `inactive_threshold` that the server gives a consumer without a durable name. */
const EPHEMERAL_INACTIVE_MS = 5_000;

/**
 * The limit for the sum of `max_bytes` of all played streams, since the server reserves that space. It is half of what
 * the smallest lab has, to leave space for the user's streams.
 */
const MAX_RESERVED_BYTES = { file: 2 * 1024 ** 3, memory: 128 * 1024 ** 2 };

/** Returns the design's streams, adapted so that the lab can run them. */
export function planStreams(stores: readonly Store[], maxReplicas: number, note: AddNote): PlanStream[] {
  const streams = stores.map((store) => planStream(store, maxReplicas, note));
  const left = { ...MAX_RESERVED_BYTES };
  const limited = streams.flatMap((stream) => (isLimit(stream.maxBytes) ? { stream, bytes: stream.maxBytes } : []));
  // The lab can reserve only so much space, so large `max_bytes` limits are dropped. Keep the smallest ones, because
  // only a small limit can be reached while the design plays.
  for (const { stream, bytes } of limited.toSorted((a, b) => a.bytes - b.bytes)) {
    if ((left[stream.config['storage'] === 'memory' ? 'memory' : 'file'] -= bytes) >= 0) continue;
    delete stream.config['max_bytes'];
    note(
      `stream ${stream.name}`,
      `${stream.name} plays without its max_bytes, because the lab cannot reserve so much.`,
    );
  }
  return streams;
}

function planStream({ name, label, kind, config: planned }: Store, maxReplicas: number, note: AddNote): PlanStream {
  const element: ElementId = `stream ${name}`;
  const { placement, mirror, sources, ...config } = serverFields(planned);
  if (placement != null) note(element, `${label} plays without its placement.`);
  if (Number(config['num_replicas']) > maxReplicas) {
    note(element, `${label} plays with ${formatCountOf(maxReplicas, 'replica')}, because the lab has no more nodes.`);
    config['num_replicas'] = maxReplicas;
  }
  const isLocal = (origin: unknown): boolean => origin != null && (origin as WireConfig)['external'] == null;
  const localSources = Array.isArray(sources) ? sources.filter(isLocal) : [];
  if (isLocal(mirror)) config['mirror'] = mirror;
  if (localSources.length > 0) config['sources'] = localSources;
  const origins = originsOf(planned);
  for (const origin of origins.filter(({ isExternal }) => isExternal)) {
    note(element, `${label} gets nothing from ${origin.name}, which is in another account or domain.`);
  }
  const local = origins.filter(({ isExternal }) => !isExternal);
  const subjects = [...streamSubjects(planned)];
  // Give a stream without subjects and origins a dummy subject. Otherwise the server would use the stream's name as its
  // subject.
  config['subjects'] = subjects.length + local.length === 0 ? [unusedSubject(name)] : subjects;
  return { name, kind, subjects, origins: local, maxBytes: config['max_bytes'], config };
}

/** Returns a dummy subject for a stream that needs a subject but must not capture any message. */
export function unusedSubject(stream: string): string {
  return `$PLAY.unused.${stream}`;
}

/** Converts a planned consumer to a durable pull consumer, which keeps its position while its reader is stopped. */
export function planConsumer(planned: PlannedConsumer, name: string, maxReplicas: number, note: AddNote): PlanConsumer {
  const { stream: _stream, inactive_threshold: threshold, ...config } = serverFields(planned);
  const element: ElementId = `consumer ${planned.stream}/${name}`;
  const inactiveMs = isLimit(threshold) ? threshold / 1e6 : config['durable_name'] ? null : EPHEMERAL_INACTIVE_MS;
  if (inactiveMs !== null) {
    const why = isLimit(threshold) ? 'inactive_threshold' : 'it has no durable_name';
    note(
      element,
      `The server deletes the consumer ${name} after ${formatLength(inactiveMs)} without a reader (${why}). Play keeps it, and gives no verdict if its reader is away that long.`,
    );
  }
  for (const [text, fields] of Object.entries(UNPLAYED)) {
    if (fields.some((field) => config[field])) note(element, `The consumer ${name} ${text}.`);
    for (const field of fields) delete config[field];
  }
  if (Number(config['num_replicas']) > maxReplicas) config['num_replicas'] = maxReplicas;
  return {
    stream: planned.stream,
    name,
    plannedName: name,
    filters: [...consumerFilters(planned)],
    isWatch: false,
    inactiveMs,
    config: { ack_policy: 'explicit', ...config, name, durable_name: name },
  };
}

/**
 * Plans the consumer that simulates a service's watch of a bucket. Like a watcher that resumes, it continues after the
 * last revision that it received.
 */
export function planWatch({ name: stream, label, kind }: Store, service: string): PlanConsumer {
  const name = `watch-${service.replaceAll(/[^a-zA-Z\d-]/gu, (letter) => `_${letter.codePointAt(0)?.toString(16)}_`)}`;
  const filters = kind === 'object bucket' ? [`$O.${label}.M.>`] : [];
  const config = {
    name,
    durable_name: name,
    ack_policy: 'explicit',
    ...(filters[0] && { filter_subject: filters[0] }),
  };
  return { stream, name, plannedName: name, filters, isWatch: true, inactiveMs: null, config };
}

function serverFields(config: object): WireConfig {
  return Object.fromEntries(Object.entries(config).filter(([field]) => isServerField(field)));
}
