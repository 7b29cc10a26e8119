import type { Asset } from '#features/diagnosis/model/asset.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { HealthMark, useWorst } from '#renderer/features/health/index.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { figureColumn, type Column } from '#renderer/ui/DataTable.tsx';
import { count } from '#renderer/ui/figures.ts';
import { lastAckAge, troubleKind } from './consumer-view.ts';

const collator = new Intl.Collator('en', { numeric: true });
const byText = (read: (row: ConsumerSummary) => string) => (a: ConsumerSummary, b: ConsumerSummary) =>
  collator.compare(read(a), read(b));
const byNumber = (read: (row: ConsumerSummary) => number) => (a: ConsumerSummary, b: ConsumerSummary) =>
  read(a) - read(b);

/** Identifies a consumer. Names of streams and consumers cannot contain a slash. */
export function consumerKey({ stream, name }: { stream: string; name: string }): string {
  return `${stream}/${name}`;
}

/**
 * Returns the columns of the consumer list. `withStream` adds the Stream column. `order` gives each consumer's position
 * in the host's list, which has the most severe problems first.
 */
export function consumerColumns(options: {
  withStream: boolean;
  now: number;
  order: ReadonlyMap<string, number>;
}): Column<ConsumerSummary>[] {
  const columns: (Column<ConsumerSummary> | false)[] = [
    {
      id: 'trouble',
      title: 'State',
      width: 'minmax(150px, 1.3fr)',
      compare: byNumber((row) => options.order.get(consumerKey(row)) ?? 0),
      cell: (row) => <Trouble row={row} />,
    },
    {
      id: 'name',
      title: 'Consumer',
      width: 'minmax(100px, 1fr)',
      compare: byText((row) => row.name),
      cell: (row) => <b className="mono ellipsis">{row.name}</b>,
    },
    options.withStream && {
      id: 'stream',
      title: 'Stream',
      width: 'minmax(88px, 0.9fr)',
      compare: byText((row) => row.stream),
      cell: (row) => <span className="mono ellipsis">{row.stream}</span>,
    },
    {
      id: 'kind',
      title: 'Kind',
      width: '76px',
      compare: byText((row) => `${row.kind} ${row.durable}`),
      cell: (row) => (row.untold ? '–' : `${row.kind === 'pull' ? 'Pull' : 'Push'}${row.durable ? '' : ', eph.'}`),
    },
    figureColumn('pending', 'Pending', '80px', (row) => (row.untold ? NaN : row.figures.num_pending)),
    figureColumn('inFlight', 'In flight', '74px', (row) => (row.untold ? NaN : row.figures.num_ack_pending)),
    figureColumn('redelivered', 'Redelivered', '88px', (row) => (row.untold ? NaN : row.figures.num_redelivered)),
    {
      id: 'waiting',
      title: 'Waiting pulls',
      isOptional: true,
      width: '92px',
      isNumber: true,
      compare: byNumber((row) => row.figures.num_waiting),
      cell: (row) => (row.untold || row.kind === 'push' ? '–' : count(row.figures.num_waiting)),
    },
    {
      id: 'floor',
      title: 'Above ack floor',
      isOptional: true,
      width: '108px',
      isNumber: true,
      compare: byNumber((row) => row.floorLag),
      cell: (row) => (row.untold || row.ack_policy === 'none' ? '–' : count(row.floorLag)),
    },
    {
      id: 'lastAck',
      title: 'Last ack',
      isOptional: true,
      width: '92px',
      isNumber: true,
      compare: byText((row) => row.figures.ack_floor.last_active ?? ''),
      cell: (row) => (row.untold ? '–' : lastAckAge(row, options.now)),
    },
  ];
  return columns.filter((column) => column !== false);
}

/**
 * Shows a consumer's state as a chip. If there is a health finding about the consumer, the finding's icon replaces the
 * chip's own icon.
 */
function Trouble({ row }: { row: ConsumerSummary }) {
  const { kind, icon, text } = troubleKind(row);
  const about: Asset = { kind: 'consumer', stream: row.stream, consumer: row.name };
  const isMarked = useWorst(about) !== undefined;
  return (
    <>
      <HealthMark about={about} />
      <Chip kind={kind} icon={isMarked ? null : icon} title={text} className="shrinks">
        <span className="ellipsis">{text}</span>
      </Chip>
    </>
  );
}
