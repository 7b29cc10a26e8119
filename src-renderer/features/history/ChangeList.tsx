import { useState } from 'react';
import { parseAssetId, type Asset } from '#features/history/model/asset.ts';
import type { Change } from '#features/history/model/change.ts';
import type { Span } from '#features/history/model/stretches.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { historyPath } from '#renderer/state/paths.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { clock, dateAndClock } from '#renderer/ui/times.ts';
import styles from './ChangeList.module.css';

interface ChangeListProps {
  span: Span;
  asset: Asset & { id: string };
  /** Called with the time of the change that the user points at, so that the charts can show that time. */
  onPoint: (moment: number | null) => void;
}

/** How often the list is reloaded while the time range ends at the current time. */
const STEP_MS = 30_000;

/** Lists the changes that were observed in the chosen time range, newest first. */
export function ChangeList({ span, asset, onPoint }: ChangeListProps) {
  const [shown, setShown] = useState<'all' | 'own'>('all');
  const to = Math.ceil(span.to / STEP_MS) * STEP_MS;
  const { answer, error } = useAnswer('history.changes', { from: span.from - (span.from % STEP_MS), to });
  const changes = (answer?.changes ?? []).filter((change) => shown === 'all' || change.thing === asset.id);
  return (
    <section className={styles.list} aria-label="What changed">
      <header className={styles.head}>
        <h2>What changed</h2>
        <Segmented
          label="Changes of"
          size="sm"
          options={[
            { id: 'all', label: 'All' },
            { id: 'own', label: `Only ${asset.label}` },
          ]}
          value={shown}
          onChange={setShown}
        />
      </header>
      {error && <ErrorNote error={error} />}
      {answer && changes.length === 0 && (
        <p className="band text-3 fs-12">
          {answer.looked.length === 0 ? 'Jetlab has no data of this time.' : 'Nothing that Jetlab watches has changed.'}
        </p>
      )}
      <ol>
        {changes.map((change) => (
          <li
            key={`${change.at} ${change.what} ${change.thing} ${change.field}`}
            onPointerEnter={() => onPoint(change.at)}
            onPointerLeave={() => onPoint(null)}
          >
            <time dateTime={new Date(change.at).toISOString()} title={formatWhen(change)}>
              {clock(change.at)}
            </time>
            <span>
              {parseAssetId(change.thing) === null ? (
                <SafeText text={change.text} />
              ) : (
                <PathLink to={historyPath(change.thing)}>
                  <SafeText text={change.text} />
                </PathLink>
              )}
            </span>
          </li>
        ))}
      </ol>
      {answer && answer.total > answer.changes.length && (
        <p className="band text-3 fs-12">
          The newest of {counted(answer.total, 'change')}. Choose a shorter range to see others.
        </p>
      )}
    </section>
  );
}

function formatWhen({ at, after }: Change): string {
  return after === null ? dateAndClock(at) : `Between ${dateAndClock(after)} and ${dateAndClock(at)}`;
}
