import { hasWildcard } from '#basics/subject/subject.ts';
import { formatBytes, formatLimitBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { StreamSummary } from '../model/stream.ts';

/** Formats the output of `jetlab streams`. */
export function streamLines(streams: readonly StreamSummary[], style: Style): string[] {
  if (streams.length === 0) return ['No streams. Create one with `jetlab stream add NAME --subjects SUBJECT`.'];
  return table(
    [
      { title: 'STREAM' },
      { title: 'SUBJECTS' },
      { title: 'MESSAGES', align: 'right' },
      { title: 'BYTES', align: 'right' },
      { title: 'LEADER' },
      { title: 'REPLICAS' },
      { title: 'CONSUMERS', align: 'right' },
      { title: 'LIMITS' },
    ],
    streams.map((stream) => {
      const { messages, bytes, consumers } = withoutUntold(stream);
      return [
        style.strong(stream.name),
        stream.subjects.join(' '),
        formatCount(messages),
        formatBytes(bytes),
        stream.leader ?? style.late('none'),
        formatReplicas(stream, style),
        formatCount(consumers),
        stream.untold
          ? style.late('its servers do not answer')
          : formatLimit(stream) + (stream.stale ? style.late(' (figures of a replica)') : ''),
      ];
    }),
  );
}

const FIGURES = ['messages', 'bytes', 'first_seq', 'last_seq', 'consumers'] as const;

/** A stream as `--json` prints it: figures that no server has reported are `null`. */
export function withoutUntold(
  stream: StreamSummary,
): Omit<StreamSummary, (typeof FIGURES)[number]> & Record<(typeof FIGURES)[number], number | null> {
  return stream.untold
    ? {
        ...stream,
        ...(Object.fromEntries(FIGURES.map((name) => [name, null])) as Record<(typeof FIGURES)[number], null>),
      }
    : stream;
}

/** Returns a literal subject that the stream captures: its first subject, with each wildcard replaced by a word. */
export function literalSubjectOf(stream: Pick<StreamSummary, 'subjects'>): string | null {
  const [first] = stream.subjects;
  if (first === undefined || !hasWildcard(first)) return first ?? null;
  return first
    .split('.')
    .map((token) => (token === '*' || token === '>' ? 'load' : token))
    .join('.');
}

function formatReplicas({ replicas, num_replicas: wanted, leader }: StreamSummary, style: Style): string {
  // Only a leader knows all members.
  const isShort = leader !== null && replicas.length < wanted;
  return replicas.join(' ') + (isShort ? style.late(` (${replicas.length} of ${wanted})`) : '');
}

function formatLimit(stream: StreamSummary): string {
  const limits = [
    stream.max_age > 0 ? formatDuration(nanosFromWire(stream.max_age)) : null,
    stream.max_bytes >= 0 ? formatLimitBytes(stream.max_bytes) : null,
  ].filter((limit) => limit !== null);
  return [stream.retention, stream.storage, ...limits].join(', ');
}
