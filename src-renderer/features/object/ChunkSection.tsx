import type { ObjectEntry } from '#features/object/model/object.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { count, counted, limitBytes } from '#renderer/ui/figures.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { cellsOf } from './chunk-cells.ts';
import styles from './ObjectInspector.module.css';

/**
 * Draws an object's chunks as cells, to show which chunks are stored and where. If the object has many chunks, each
 * cell stands for several of them.
 */
export function ChunkSection({ bucket, entry }: { bucket: string; entry: ObjectEntry }) {
  const { answer: found, error } = useAnswer('object.chunks', { bucket, name: entry.name });
  if (error) {
    return (
      <Section title="Chunks">
        <ErrorNote error={error} />
      </Section>
    );
  }
  if (!found) {
    return (
      <Section title="Chunks">
        <Skeleton />
      </Section>
    );
  }
  const { cells, perCell } = cellsOf(found.total, entry.chunks);
  const first = found.chunks[0];
  const last = found.chunks.at(-1);
  const missing = entry.chunks - found.total;
  return (
    <Section title="Chunks" end={`${counted(perCell, 'chunk')} per cell`}>
      <div
        className={styles.cells}
        role="img"
        aria-label={`${count(found.total)} of ${counted(entry.chunks, 'chunk')} stored`}
      >
        {cells.map((isStored, i) => (
          <i key={i} className={cx(!isStored && styles.open)} />
        ))}
      </div>
      <p className={styles.legend}>
        <span>stored {count(found.total)}</span>
        {missing > 0 && <span>missing {count(missing)}</span>}
      </p>
      <Facts
        rows={[
          [
            'Nodes',
            found.nodes.length > 0
              ? found.nodes.map((node) => (node === found.leader ? `${node} (leader)` : node)).join(', ')
              : 'no node answers',
          ],
          ['Subject', <CopyValue key="subject" value={found.subject} label="subject of the chunks" />],
          first && last ? ['Sequences', `${count(first.seq)} to ${count(last.seq)}`] : null,
          first ? ['First chunk', limitBytes(first.size)] : null,
        ]}
      />
    </Section>
  );
}
