import { useMemo, useState } from 'react';
import type { ReadLine } from '#features/import/model/imported-design.ts';
import type { Remark } from '#features/import/model/remarks/remark.ts';
import { formatWhy, sentenceOf } from '#features/import/model/remarks/sentence.ts';
import { SubjectText } from '#renderer/features/design/parts/SubjectText.tsx';
import { DataTable, type Column } from '#renderer/ui/DataTable.tsx';
import { count } from '#renderer/ui/figures.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import styles from './ImportedLines.module.css';

const ROW = 28;
/** The maximum height of the list: about ten rows, so that the rest of the dialog stays visible. */
const MAX_HEIGHT = 290;

type Shown = 'all' | 'left out' | 'remarks';
type Row = Omit<ReadLine, 'why'> & { why: string; key: string };

const IS: Record<Shown, (line: Row) => boolean> = {
  all: () => true,
  'left out': (line) => line.is === 'left out',
  remarks: (line) => line.is !== 'left out' && line.why !== '',
};

const columns: Column<Row>[] = [
  {
    id: 'line',
    title: 'Line',
    width: '72px',
    isNumber: true,
    cell: (row) => (row.line === null ? '' : count(row.line)),
  },
  {
    id: 'found',
    title: 'In the file',
    width: 'minmax(0, 2fr)',
    cell: (row) => (
      <span className="mono" title={row.found}>
        <SafeText text={row.found} />
      </span>
    ),
  },
  {
    id: 'became',
    title: 'In the design',
    width: 'minmax(0, 2fr)',
    cell: (row) => {
      if (row.is === 'left out') return <span className="text-2">left out</span>;
      if (row.is === 'subject')
        return (
          <span title={row.became}>
            <SubjectText subject={row.became} className={styles.subject} />
          </span>
        );
      return (
        <>
          {row.is} <SafeText className="mono" text={row.became} />
        </>
      );
    },
  },
  {
    id: 'why',
    title: 'Remark',
    width: 'minmax(0, 3fr)',
    cell: (row) => (
      <span className="text-2 ellipsis" title={row.why}>
        <SafeText text={row.why} />
      </span>
    ),
  },
];

const partColumn: Column<Row> = {
  id: 'part',
  title: 'From',
  width: 'minmax(0, 1fr)',
  cell: (row) => <SafeText text={row.part} />,
};

/** Adds to each line the remarks of the import about that line. */
function rowsOf(lines: readonly ReadLine[], remarks: readonly Remark[]): Row[] {
  const placeOf = ({ part, line }: ReadLine | Remark): string => `${line} ${part}`;
  const byPlace = Map.groupBy(
    remarks.filter(({ line, isRepeat }) => line !== null && !isRepeat),
    placeOf,
  );
  const linesByPlace = Map.groupBy(lines, placeOf);
  return lines.map((line, at) => {
    // A line with several items has its remarks once, beside the first.
    const own = linesByPlace.get(placeOf(line))?.[0] === line ? byPlace.get(placeOf(line)) : undefined;
    const texts = new Set([formatWhy(line.why), ...(own ?? []).map((one) => sentenceOf(one))]);
    return { ...line, why: [...texts].join(' ').trim(), key: String(at) };
  });
}

interface Props {
  title: string;
  lines: readonly ReadLine[];
  remarks: readonly Remark[];
}

/** A table that shows what was imported from each line of the file, and which lines were left out and why. */
export function ImportedLines({ title, lines, remarks }: Props) {
  const [shown, setShown] = useState<Shown>('all');
  const [selected, setSelected] = useState<string | null>(null);
  const all = useMemo(() => rowsOf(lines, remarks), [lines, remarks]);
  const hasRemarks = all.some((line) => line.why !== '');
  const hasParts = lines.some((line) => line.part !== '');
  const options = (['all', 'left out', 'remarks'] as const)
    .map((id) => ({ id, sum: all.filter(IS[id]).length }))
    .filter(({ id, sum }) => id === 'all' || sum > 0)
    .map(({ id, sum }) => ({ id, label: `${NAMES[id]} ${count(sum)}` }));
  const isChosen = options.some(({ id }) => id === shown);
  const rows = isChosen ? all.filter(IS[shown]) : all;
  return (
    <section aria-label="Lines of the file" className="stack">
      <div className={styles.row}>
        <h3 className="fs-13">{title}</h3>
        {options.length > 1 && (
          <Segmented label="Lines" size="sm" options={options} value={isChosen ? shown : 'all'} onChange={setShown} />
        )}
      </div>
      <div className={styles.lines} style={{ height: Math.min(MAX_HEIGHT, (rows.length + 1) * ROW + 2) }}>
        <DataTable
          label="Lines of the file"
          columns={[...(hasParts ? [partColumn] : []), ...columns.filter(({ id }) => hasRemarks || id !== 'why')]}
          rows={rows}
          rowHeight={ROW}
          keyOf={(row) => row.key}
          selected={selected}
          onSelect={setSelected}
          sort={{ column: '', isDescending: false }}
          onSort={() => undefined}
        />
      </div>
    </section>
  );
}

const NAMES: Record<Shown, string> = { all: 'All', 'left out': 'Items left out', remarks: 'With remarks' };
