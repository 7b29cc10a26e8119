import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { HealthMark } from '#renderer/features/health/index.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { figureColumn, type Column } from '#renderer/ui/DataTable.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { Plate } from '#renderer/ui/Plate.tsx';
import { formatStorage } from '#renderer/ui/storage-word.ts';
import { replicasOf } from './replica-roles.ts';

const collator = new Intl.Collator('en', { numeric: true });
const byText = (read: (stream: StreamSummary) => string) => (a: StreamSummary, b: StreamSummary) =>
  collator.compare(read(a), read(b));
const byNumber = (read: (stream: StreamSummary) => number) => (a: StreamSummary, b: StreamSummary) => read(a) - read(b);

const retentionLabels: Record<string, string> = { limits: 'Limits', interest: 'Interest', workqueue: 'Work queue' };

/** Returns the label that the stream form uses for a retention policy. An unknown policy is returned unchanged. */
export function formatRetention(retention: string): string {
  return retentionLabels[retention] ?? retention;
}

/** Formats a maximum age, such as "7 d" or "no limit". */
export function formatAge(maxAge: number): string {
  return formatDuration(nanosFromWire(maxAge));
}

export function streamColumns(groups: readonly RaftGroup[] | undefined): Column<StreamSummary>[] {
  /** The last figures of a stream in memory say nothing once all its nodes are down. */
  const isUnknown = (stream: StreamSummary): boolean =>
    stream.untold === true ||
    (stream.stale && stream.storage === 'memory' && replicasOf(stream, groups).every(({ role }) => role === 'down'));
  const figure = (read: (stream: StreamSummary) => number) => (stream: StreamSummary) =>
    isUnknown(stream) ? null : read(stream);
  return [
    {
      id: 'name',
      title: 'Name',
      width: 'minmax(150px, 1.2fr)',
      compare: byText((stream) => stream.name),
      cell: ({ name }) => (
        <>
          <b className="mono ellipsis">{name}</b>
          <HealthMark about={{ kind: 'stream', stream: name }} />
        </>
      ),
    },
    {
      id: 'subjects',
      title: 'Subjects',
      width: 'minmax(120px, 1.6fr)',
      compare: byText((stream) => stream.subjects.join(' ')),
      cell: (stream) => (
        <span className="mono ellipsis" title={stream.subjects.join('\n')}>
          {stream.subjects.join('  ')}
        </span>
      ),
    },
    figureColumn(
      'messages',
      'Messages',
      '104px',
      figure((stream) => stream.messages),
    ),
    figureColumn(
      'bytes',
      'Bytes',
      '78px',
      figure((stream) => stream.bytes),
      bytes,
    ),
    {
      id: 'leader',
      title: 'Leader',
      width: '76px',
      compare: byText((stream) => stream.leader ?? ''),
      cell: (stream) =>
        stream.leader ? <Plate name={stream.leader} role="leader" size="sm" withIcon /> : <Chip kind="down">none</Chip>,
    },
    {
      id: 'replicas',
      title: 'Replicas',
      isOptional: true,
      width: '106px',
      compare: byNumber((stream) => stream.num_replicas),
      cell: (stream) =>
        replicasOf(stream, groups).map(({ node, role }) => <Plate key={node} name={node} role={role} size="sm" />),
    },
    {
      id: 'retention',
      title: 'Retention',
      isOptional: true,
      width: '86px',
      compare: byText((stream) => stream.retention),
      cell: (stream) => formatRetention(stream.retention),
    },
    {
      id: 'storage',
      title: 'Storage',
      isOptional: true,
      width: '66px',
      compare: byText((stream) => stream.storage),
      cell: (stream) => formatStorage(stream.storage),
    },
    {
      id: 'max_age',
      title: 'Max age',
      isOptional: true,
      width: '70px',
      compare: byNumber((stream) => (stream.max_age === 0 ? Number.POSITIVE_INFINITY : stream.max_age)),
      cell: (stream) => formatAge(stream.max_age),
    },
    figureColumn(
      'consumers',
      'Consumers',
      '80px',
      figure((stream) => stream.consumers),
    ),
  ];
}
