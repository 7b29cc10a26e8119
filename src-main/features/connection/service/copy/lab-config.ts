import { natsError } from '#basics/errors/nats-errors.ts';
import type { StreamConfig, StreamSource } from '#basics/nats/stream-config/schema.ts';

/** Fields that depend on where the stream is deployed, not on how it behaves. */
const DEPLOYMENT_FIELDS = ['placement', 'republish', 'sealed', 'first_seq', 'mirror_direct'] as const;

/**
 * Adapts a remote stream's configuration for its copy in the lab. A mirror or source is kept only if its origin was
 * copied too.
 *
 * @param copied the names of the streams that were copied before
 * @throws JetlabError `invalid-config` if the stream has no subjects, and none of its origins was copied
 */
export function labConfig(config: StreamConfig, nodes: number, copied: ReadonlySet<string>): StreamConfig {
  const { mirror, sources, ...own } = config;
  const kept = (sources ?? []).filter((source) => isHere(source, copied)).map(withoutStartPosition);
  const isMirror = mirror !== null && mirror !== undefined && isHere(mirror, copied);
  if (!isMirror && kept.length === 0 && (config.subjects ?? []).length === 0) {
    const origin = mirror?.name ?? sources?.map(({ name }) => name).join(', ') ?? '';
    const reason = `${config.name} has no subjects of its own. Copy its origin${origin && ` ${origin}`} instead`;
    throw natsError('invalid-config', { field: 'subjects', reason });
  }
  const fitting = Object.entries(own).filter(([field]) => !(DEPLOYMENT_FIELDS as readonly string[]).includes(field));
  return {
    ...(Object.fromEntries(fitting) as StreamConfig),
    ...(isMirror && { mirror: withoutStartPosition(mirror) }),
    ...(kept.length > 0 && { sources: kept }),
    // The copy cannot have more replicas than the lab has nodes.
    num_replicas: Math.min(config.num_replicas ?? 1, nodes),
  };
}

/**
 * Returns the temporary configuration that a stream with a subject transform needs while its messages are copied;
 * `null` if it needs none.
 *
 * The copied messages already have transformed subjects. With its normal configuration, the stream would not capture
 * them, or would transform them again. So they are published under `prefix`, and the temporary transform only strips
 * that prefix. The stream's `sources` are added after the copy, because the sourced messages need the normal transform.
 */
export function whileCopied(config: StreamConfig): { config: StreamConfig; prefix: string } | null {
  const { sources: _sources, subjects, ...rest } = config;
  if (!config.subject_transform || !subjects?.length) return null;
  const prefix = `_JETLAB_COPY.${config.name}.`;
  const src = `${prefix}>`;
  return { prefix, config: { ...rest, subjects: [...subjects, src], subject_transform: { src, dest: '>' } } };
}

function isHere({ name, external }: StreamSource, copied: ReadonlySet<string>): boolean {
  return copied.has(name) && !external;
}

/**
 * Removes the start position from a mirror or source, because the lab's copy of the origin has different sequences and
 * times.
 */
function withoutStartPosition({
  opt_start_seq: _seq,
  opt_start_time: _time,
  consumer: _consumer,
  ...rest
}: StreamSource) {
  return rest;
}
