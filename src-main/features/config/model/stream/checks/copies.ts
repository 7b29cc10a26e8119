import type { StreamConfig, StreamSource } from '#basics/nats/stream-config/schema.ts';
import { checkSubject, hasWildcard, isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { checkTransform } from '#basics/subject/transform/transform.ts';
import { isRfc3339, isWhole } from '#basics/text/text-size.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { advised, keep, refused, type StreamCheckContext, type StreamProblem } from './context.ts';
import { findCycle } from './cycle.ts';
import { isAssetName } from './identity.ts';

/** Checks the mirror and the sources. Rules: `server/stream.go`, checkStreamCfg. */
export function checkCopies(
  config: StreamConfig,
  complete: CompleteStreamConfig,
  context: StreamCheckContext,
): StreamProblem[] {
  const { mirror } = config;
  const sources = config.sources ?? [];
  const problems = [
    ...(mirror == null ? [] : checkMirror(mirror, config, context)),
    ...checkSources(sources, config, context),
    ...(mirror == null ? [] : checkExternal(mirror, 'mirror')),
    ...sources.flatMap((source) => checkExternal(source, 'sources')),
    ...[...(mirror == null ? [] : [mirror]), ...sources].flatMap((source) =>
      checkOrigin(source, complete, context, mirror === source ? 'mirror' : 'sources'),
    ),
  ];
  if (problems.some((problem) => problem.severity === 'error')) return problems;
  const cycle = findCycle(config, context.existing);
  if (cycle === null) return problems;
  const field = mirror == null ? 'sources' : 'mirror';
  return [
    ...problems,
    refused(field, 10052, `These streams would copy messages in a circle: ${cycle.join(' from ')}.`),
  ];
}

function* checkMirror(
  mirror: StreamSource,
  config: StreamConfig,
  context: StreamCheckContext,
): Generator<StreamProblem> {
  const clash = (code: number, text: string, label: string, patch: Partial<StreamConfig>) =>
    refused('mirror', code, text, [
      { label, patch },
      { label: 'No mirror', patch: { mirror: null } },
    ]);
  if ((config.first_seq ?? 0) > 0)
    yield clash(10143, 'A mirror has the sequences of its origin.', 'No first sequence', { first_seq: 0 });
  if ((config.subjects?.length ?? 0) > 0)
    yield clash(10034, 'A mirror cannot have its own subjects.', 'No subjects', { subjects: [] });
  if ((config.sources?.length ?? 0) > 0)
    yield clash(10031, 'A mirror cannot have sources.', 'No sources', { sources: null });
  if (config.allow_msg_counter)
    yield clash(10173, 'A mirror cannot have counters.', 'No counters', { allow_msg_counter: false });
  if (config.allow_atomic)
    yield clash(10198, 'You cannot publish batches to a mirror.', 'No atomic batches', { allow_atomic: false });
  if (config.allow_batched)
    yield clash(10209, 'You cannot publish batches to a mirror.', 'No fast batches', { allow_batched: false });
  if (config.allow_msg_schedules)
    yield clash(10186, 'You cannot schedule messages on a mirror.', 'No schedules', { allow_msg_schedules: false });
  if ((config.subject_delete_marker_ttl ?? 0) > 0)
    yield clash(10052, 'A mirror cannot create delete markers, because they would need sequences.', 'No markers', {
      subject_delete_marker_ttl: 0,
    });
  if (mirror.external == null && !isAssetName(mirror.name))
    yield refused('mirror', 10142, 'Enter the name of the stream to mirror.');
  if (mirror.consumer != null && !isSoundConsumer(mirror)) yield refused('mirror', 10213, CONSUMER_RULE);
  yield* checkFilters(mirror, 'mirror', { both: 10150, source: 10151, dest: 10154, overlap: 10152 }, subjectsCollide);
  const origin = context.existing.find((stream) => stream.name === mirror.name);
  if (mirror.external == null && isTooSmall(config, origin?.config))
    yield refused('max_msg_size', 10030, `${mirror.name} allows larger messages.`, [
      { label: 'No limit', patch: { max_msg_size: -1 } },
    ]);
}

function* checkSources(
  sources: readonly StreamSource[],
  config: StreamConfig,
  context: StreamCheckContext,
): Generator<StreamProblem> {
  if (sources.length > 0 && config.allow_msg_schedules) {
    yield refused('sources', 10187, 'You cannot schedule messages on a stream with sources.', [
      { label: 'No schedules', patch: { allow_msg_schedules: false } },
      { label: 'No sources', patch: { sources: null } },
    ]);
  }
  const seen = new Set<string>();
  const consumers = new Set<string>();
  for (const [at, source] of sources.entries()) {
    const others = { sources: sources.filter((_, i) => i !== at) };
    if (!isAssetName(source.name)) {
      yield refused('sources', 10141, 'Enter the name of the stream to copy.', [
        { label: 'Leave it out', patch: others },
      ]);
      continue;
    }
    const key = indexName(source);
    if (seen.has(key))
      yield refused('sources', 10140, `${source.name} is listed twice with the same filter.`, [
        { label: 'Remove one', patch: others },
      ]);
    seen.add(key);
    if (source.consumer != null) {
      if (!isSoundConsumer(source)) yield refused('sources', 10215, CONSUMER_RULE);
      const name = `${source.name} ${source.external?.api ?? ''} ${source.consumer.name ?? ''}`;
      if (consumers.has(name)) yield refused('sources', 10216, 'Each source needs its own consumer.');
      consumers.add(name);
    }
    yield* checkFilters(source, 'sources', { both: 10144, source: 10145, dest: 10146, overlap: 10147 }, contains);
    const origin = context.existing.find((stream) => stream.name === source.name);
    if (source.external == null && isTooSmall(config, origin?.config))
      yield refused('max_msg_size', 10046, `${source.name} allows larger messages.`, [
        { label: 'No limit', patch: { max_msg_size: -1 } },
      ]);
  }
}

const CONSUMER_RULE =
  'A consumer of the origin needs a name and a deliver subject without wildcards. You cannot set a start or a filter with it.';

function isSoundConsumer(source: StreamSource): boolean {
  const { name = '', deliver_subject: subject = '' } = source.consumer ?? {};
  return (
    isAssetName(name) &&
    checkSubject(subject).length === 0 &&
    !hasWildcard(subject) &&
    !source.opt_start_seq &&
    source.opt_start_time === undefined &&
    (source.filter_subject ?? '') === ''
  );
}

function* checkFilters(
  source: StreamSource,
  field: 'mirror' | 'sources',
  codes: { both: number; source: number; dest: number; overlap: number },
  overlap: (a: string, b: string) => boolean,
): Generator<StreamProblem> {
  const seq = source.opt_start_seq ?? 0;
  if (!isWhole(seq) || seq < 0) yield refused(field, 10025, 'Write a whole number, 0 or more.');
  if (source.opt_start_time !== undefined && !isRfc3339(source.opt_start_time))
    yield refused(
      field,
      10025,
      `${JSON.stringify(source.opt_start_time)} is not a valid time. Write it like 2026-01-31T08:00:00Z.`,
    );
  const transforms = source.subject_transforms ?? [];
  if ((source.filter_subject ?? '') !== '' && transforms.length > 0)
    yield refused(
      field,
      codes.both,
      'Use a filter or transforms, not both. A transform already filters by its source subject.',
    );
  for (const [at, { src = '', dest }] of transforms.entries()) {
    if (src !== '' && checkSubject(src).some((problem) => problem.rule !== 'nul')) {
      yield refused(field, codes.source, `${JSON.stringify(src)} is not a valid subject.`);
      continue;
    }
    const fault = checkTransform(src, dest);
    if (fault !== null) yield refused(field, codes.dest, fault);
    if (transforms.slice(0, at).some((other) => overlap(other.src ?? '', src)))
      yield refused(field, codes.overlap, `Two transforms match ${src === '' ? 'every subject' : src}.`);
  }
}

/**
 * Whether one pattern matches all subjects of the other. The server refuses overlapping transforms only in that case.
 */
function contains(a: string, b: string): boolean {
  return isSubset(a || '>', b || '>') || isSubset(b || '>', a || '>');
}

/** Checks the API and deliver prefixes of an origin in another domain or account. */
function checkExternal({ external }: StreamSource, field: 'mirror' | 'sources'): StreamProblem[] {
  if (external == null) return [];
  const { api, deliver = '' } = external;
  const isLiteral = (subject: string) => checkSubject(subject).length === 0 && !hasWildcard(subject);
  if (api !== '' && !isLiteral(api))
    return [refused(field, 10052, 'The API prefix must be a subject without wildcards.')];
  if (api === '$JS.API' || api.startsWith('$JS.API.'))
    return [refused(field, 10021, 'The API prefix must not be $JS.API, which is the API of this stream itself.')];
  if (deliver !== '' && !isLiteral(deliver))
    return [refused(field, 10024, 'The deliver prefix must be a subject without wildcards.')];
  return [];
}

/** Returns the key by which the server distinguishes two sources, like `composeIName` in nats-server. */
function indexName(source: StreamSource): string {
  const transforms = source.subject_transforms ?? [];
  const [from, to] =
    transforms.length === 0
      ? [source.filter_subject || '>', '>']
      : [
          transforms.map((transform) => transform.src ?? '').join('\f'),
          transforms.map((transform) => transform.dest).join('\f'),
        ];
  return [source.name, source.external?.api ?? '', from, to].join(' ');
}

function isTooSmall(config: StreamConfig, origin: StreamConfig | undefined): boolean {
  const own = config.max_msg_size ?? -1;
  const theirs = origin?.max_msg_size ?? -1;
  return own > 0 && theirs > 0 && own < theirs;
}

/**
 * Checks the origin stream of a mirror or source: whether it exists, whether the filter matches any of its subjects,
 * and whether copying deletes messages from the origin.
 */
function checkOrigin(
  source: StreamSource,
  config: CompleteStreamConfig,
  context: StreamCheckContext,
  field: 'mirror' | 'sources',
): StreamProblem[] {
  if (source.external != null || !isAssetName(source.name)) return [];
  const origin = context.existing.find((stream) => stream.name === source.name);
  const rest = (config.sources ?? []).filter((candidate) => candidate !== source);
  const leave = { label: 'Leave it out', patch: field === 'mirror' ? { mirror: null } : { sources: rest } };
  if (origin === undefined)
    return [
      advised(field, 'no-origin', `The stream ${source.name} does not exist yet. Copying starts when you create it.`, [
        leave,
        keep('Wait for it'),
      ]),
    ];
  const filter = source.filter_subject ?? '';
  if (
    filter !== '' &&
    checkSubject(filter).length === 0 &&
    !origin.subjects.some((subject) => subjectsCollide(subject, filter))
  ) {
    const all = { ...source, filter_subject: '' };
    const whole =
      field === 'mirror'
        ? { mirror: all }
        : { sources: (config.sources ?? []).map((item) => (item === source ? all : item)) };
    const text = `${source.name} has no subject that matches ${filter}, so the server would copy nothing.`;
    return [
      advised(field, 'filter-finds-nothing', text, [{ label: 'Copy all', patch: whole }, keep(`Keep ${filter}`)]),
    ];
  }
  const retention = origin.config?.retention ?? 'limits';
  if (retention !== 'limits' && source.consumer == null) {
    const text =
      retention === 'workqueue'
        ? `${source.name} is a work queue. The server deletes a message there as soon as it is copied.`
        : `${source.name} keeps messages only while a consumer needs them. It may delete messages that this copy has not read yet.`;
    return [advised(field, 'copies-from-queue', text, [leave, keep('Copy it')])];
  }
  return [];
}
