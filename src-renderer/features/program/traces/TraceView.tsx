import { withShortIds } from '#basics/text/short-ids.ts';
import { visibleText } from '#basics/text/visible-text.ts';
import { figuresOf } from '#broker/observe/trace/model/trace-text.ts';
import type { Trace } from '#broker/observe/trace/model/trace.ts';
import { pointMark } from '#renderer/state/points.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { useTraces } from './traces-store.ts';
import styles from './TraceView.module.css';
import { Waterfall } from './Waterfall.tsx';

interface TraceViewProps {
  trace: Trace;
  /** The `keyOf` the selected row. */
  selected: string | null;
  onSelect: (key: string) => void;
}

const LENGTH = /(\d[\d.]* (?:ms|s|min(?: \d+ s)?|h(?: \d+ min)?)\b)/;
const SWATCHES: Record<string, string | undefined> = { 'In programs': styles.work, Waiting: styles.wait };

/** A trace: its sentence, its figures, what it may lack, and the waterfall. */
export function TraceView({ trace, selected, onSelect }: TraceViewProps) {
  const { sentence, notes, spans, programs } = trace;
  const isFolding = useTraces((state) => state.isFolding);
  return (
    <>
      <section className={styles.summary} aria-label="Summary" {...pointMark('live.slowTrace')}>
        <p className={styles.sentence}>
          {visibleText(withShortIds(sentence))
            .split(LENGTH)
            .map((part, at) => (at % 2 === 0 ? part : <strong key={at}>{part}</strong>))}
        </p>
        <dl className={styles.figures}>
          {figuresOf(trace).map(([label, value]) => (
            <div key={label}>
              <dt>
                {SWATCHES[label] && <i className={SWATCHES[label]} />}
                {label}
              </dt>
              <dd className="mono" title={value}>
                {visibleText(withShortIds(value))}
              </dd>
            </div>
          ))}
        </dl>
        {notes.map((note) => (
          <p key={note} className={styles.note}>
            <Icon name="info" size={12} />
            {visibleText(note)}
          </p>
        ))}
      </section>
      <Waterfall trace={trace} isFolding={isFolding} selected={selected} onSelect={onSelect} />
      <footer className={styles.legend}>
        <span className={styles.known}>Known tie</span>
        <span className={styles.guess}>Guess, left out of the figures</span>
        <span className="end">
          {counted(spans.length, 'span')}, {counted(programs.length, 'program')}
        </span>
        <Segmented
          label="Time axis"
          size="sm"
          value={isFolding ? 'fold' : 'scale'}
          onChange={(chosen) => useTraces.setState({ isFolding: chosen === 'fold' })}
          options={[
            { id: 'fold', label: 'Fold long waits' },
            { id: 'scale', label: 'To scale' },
          ]}
        />
      </footer>
    </>
  );
}
