import type { BucketChange } from '#features/bucket/model/bucket-changes.ts';
import { kvStreamConfig, type KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { kvKind } from '#features/kv/model/kv-kind.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import styles from './BucketForm.module.css';

interface BucketSummaryPanelProps {
  draft: KvBucketDraft;
  changes: readonly BucketChange<KvBucketDraft>[];
  isNew: boolean;
}

/**
 * The side panel of the bucket form. It lists the unsaved changes, and shows the configuration of the bucket's stream.
 */
export function BucketSummaryPanel({ draft, changes, isNew }: BucketSummaryPanelProps) {
  return (
    <Inspector label="Changes" head={<h2>{isNew ? 'New bucket' : 'Changes'}</h2>}>
      {!isNew && (
        <Section title={counted(changes.length, 'change')}>
          <ul className={styles.changes}>
            {changes.map((change) => (
              <li key={change.field} className={cx(change.refused !== undefined && styles.bad)}>
                <strong>{kvKind.options[change.field].label}</strong>{' '}
                <span className="mono">
                  {change.from} → {change.to}
                </span>
                {change.refused !== undefined && <div>{change.refused}</div>}
                {change.loses !== undefined && <div>{change.loses}</div>}
              </li>
            ))}
          </ul>
          {changes.length === 0 && <p className="text-3 fs-11">You have not changed anything yet.</p>}
        </Section>
      )}
      <Section title="Stream configuration">
        <p className="text-3 fs-11">The server stores the bucket as this stream.</p>
        <Code
          label="Configuration of the stream"
          text={JSON.stringify(kvStreamConfig({ ...draft, bucket: draft.bucket || 'NAME' }), null, 2)}
        />
      </Section>
    </Inspector>
  );
}
