import { useMemo, useState } from 'react';
import { nodeAsset, parseAssetId } from '#features/history/model/asset.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { historyPath } from '#renderer/state/paths.ts';
import { currentTarget, navigate, partsOf, usePath } from '#renderer/state/route.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { ChangeList } from './ChangeList.tsx';
import { Charts } from './Charts.tsx';
import styles from './HistoryTab.module.css';
import { firstRange, spanOf, useRange, type Range } from './range.ts';

const RANGES: { id: Exclude<Range, object>; label: string }[] = [
  { id: '10min', label: '10 min' },
  { id: 'hour', label: '1 h' },
  { id: 'day', label: '24 h' },
  { id: 'week', label: '7 d' },
  { id: 'start', label: 'This start' },
];

const NO_ASSET = { kind: 'node' as const, stream: null, consumer: null };

/**
 * The History tab, at paths such as `/monitor/history/node%2Fn1`. It charts the figures of one stream, consumer or node
 * over time, and lists what changed.
 */
export function HistoryTab() {
  const [, , wanted] = partsOf(usePath());
  const now = useNow(5_000);
  const { range: chosen, choose } = useRange();
  const isRemote = currentTarget() !== null;
  const lab = useTopic('lab.snapshot', null);
  // The start time of servers outside the lab is unknown.
  const startedAt = isRemote ? null : (lab?.startedAt ?? null);
  const range = chosen ?? firstRange({ now, startedAt });
  const [moment, setMoment] = useState<number | null>(null);
  const { answer: things } = useAnswer('history.things', null, { again: Math.floor(now / 30_000) });
  const first = things?.find(({ thing, goneAt }) => goneAt === null && thing.startsWith('stream/'));
  const node = lab?.nodes[0]?.name ?? 'n1';
  const id = wanted ?? first?.thing ?? nodeAsset(node);
  const asset = useMemo(() => ({ ...(parseAssetId(id) ?? { ...NO_ASSET, node, label: node }), id }), [id, node]);
  const span = spanOf(range, { now, startedAt });
  if (isRemote && things?.length === 0) {
    return (
      <EmptyState icon="monitor" title="No history yet">
        Jetlab keeps the figures of these streams, and what changes on them, while a window is open here. The first ones
        come within a minute.
      </EmptyState>
    );
  }
  return (
    <>
      <div className={styles.bar}>
        <AssetField key={id} label={asset.label} assets={(things ?? []).map((item) => item.thing)} />
        <Segmented
          label="Range"
          options={isRemote ? RANGES.filter(({ id }) => id !== 'start') : RANGES}
          value={typeof range === 'object' ? null : range}
          onChange={(id) => choose(id)}
        />
        <span className="text-3 fs-12">
          {typeof range === 'object'
            ? `${dateAndClock(range.from)} to ${dateAndClock(range.to)}`
            : 'Drag over the charts to choose a part.'}
        </span>
      </div>
      <div className={styles.parts}>
        <Charts key={id} asset={asset} span={span} now={now} moment={moment} onMoment={setMoment} />
        <ChangeList span={span} asset={asset} onPoint={setMoment} />
      </div>
    </>
  );
}

/** A search field that finds an asset by its name. */
function AssetField({ label, assets }: { label: string; assets: readonly string[] }) {
  const labelOf = (id: string): string => parseAssetId(id)?.label ?? id;
  const [text, setText] = useState(label);
  const change = (typed: string): void => {
    setText(typed);
    const found = assets.find((item) => labelOf(item) === typed);
    if (found !== undefined) navigate(historyPath(found));
  };
  return (
    <>
      <FilterInput
        label="Stream, consumer or node"
        list="history-things"
        value={text}
        onChange={change}
        onFocus={(event) => event.target.select()}
      />
      <datalist id="history-things">
        {assets.map((item) => (
          <option key={item} value={labelOf(item)}>
            {parseAssetId(item)?.kind}
          </option>
        ))}
      </datalist>
    </>
  );
}
