import { useMemo } from 'react';
import { isSubset } from '#basics/subject/subject.ts';
import { mapSubject } from '#basics/subject/transform/mapping.ts';
import { partitionCounts } from '#basics/subject/transform/partition.ts';
import { sampleSubject } from '#features/design/model/placeholder.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { count, percent } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { useDesign } from '../document/design-state.ts';
import { SubjectText } from '../parts/SubjectText.tsx';
import type { DesignModel } from '../view/design-model.ts';
import styles from './inspector.module.css';

interface MappingPreviewProps {
  model: DesignModel;
  /** The concrete subject, without placeholders, whose destination is shown. */
  subject: string;
  /** The design's subject with its placeholders, from which sample subjects are generated. */
  planned: string;
}

const SAMPLES = 10_000;

/** Shows where the design's mappings send a subject, and how ids would be distributed over partitions. */
export function MappingPreview({ model, subject, planned }: MappingPreviewProps) {
  const { mappings } = model.design;
  const at = mappings.findIndex(
    (mapping) => isSubset(toPattern(planned), mapping.subject) || isSubset(subject, mapping.subject),
  );
  const mapping = mappings[at];
  const partition = mapping ? partitionOfTargets(mapping.to.map((target) => target.subject)) : null;
  const shares = useMemo(() => {
    if (!mapping || !partition) return null;
    const sources = mapping.subject.split('.');
    const wild = sources.flatMap((token, i) => (token === '*' ? [i] : []));
    const keys = Array.from({ length: SAMPLES }, (_, seed) => {
      const tokens = sampleSubject(planned, model.placeholders, seed).split('.');
      if (partition.wildcards.length === 0) return tokens.join('.');
      return partition.wildcards.map((number) => tokens[wild[number - 1] ?? 0] ?? '').join('');
    });
    return partitionCounts(keys, partition.buckets);
  }, [mapping, partition, planned, model.placeholders]);
  if (!mapping) return null;
  const mapped = mapSubject(mappings, subject);
  const max = Math.max(1, ...(shares ?? []));
  return (
    <Section
      title={
        <>
          <Icon name="split" size={14} />
          Mapping preview
        </>
      }
      end={
        <button
          type="button"
          className={styles.link}
          onClick={() => useDesign.getState().choose({ kind: 'mapping', at })}
        >
          Edit
        </button>
      }
    >
      <div className={styles.code}>
        <SubjectText subject={mapping.subject} />
        {mapping.to.map((target, i) => (
          <div key={i}>
            → {target.weight === undefined ? '' : `${target.weight}% `}
            <SubjectText subject={target.subject} />
          </div>
        ))}
      </div>
      <p className={styles.caption}>The example becomes</p>
      {mapped.map((to, i) => (
        <div key={i} className={styles.code}>
          {to.share < 100 && `${percent(to.share)} `}
          {to.subject === null ? 'dropped' : <SubjectText subject={to.subject} />}
        </div>
      ))}
      {shares && (
        <>
          <div className={styles.bars}>
            {shares.slice(0, 32).map((share, i) => (
              <Bar
                key={i}
                label={`partition ${i}`}
                share={share / max}
                text={`${((share / SAMPLES) * 100).toFixed(1)}%`}
              />
            ))}
          </div>
          <p className={styles.caption}>{count(SAMPLES)} example ids. The same id always goes to the same partition.</p>
        </>
      )}
    </Section>
  );
}

function Bar({ label, share, text }: { label: string; share: number; text: string }) {
  return (
    <>
      <span>{label}</span>
      <Meter label={label} share={share * 0.8} text={text} />
      <span>{text}</span>
    </>
  );
}

function partitionOfTargets(targets: readonly string[]): { buckets: number; wildcards: number[] } | null {
  for (const target of targets) {
    const found = /\{\{\s*partition\(([^)]*)\)\s*\}\}/i.exec(target);
    if (!found) continue;
    const [buckets = 0, ...wildcards] = (found[1] ?? '').split(',').map((part) => Number(part.trim()));
    if (buckets > 0) return { buckets: Math.min(buckets, 1_000), wildcards };
  }
  return null;
}
