import { streamFields, type Retention, type StreamConfig, type Traffic } from '#features/config/model/stream/index.ts';
import { FieldGroup, ProblemNotes, type FieldRowDraft } from '#renderer/features/config/index.ts';
import { ChoiceCards } from '#renderer/ui/ChoiceCards.tsx';
import { limitHints } from './limit-hints.ts';
import styles from './StreamForm.module.css';

interface LimitsStepProps {
  draft: FieldRowDraft;
  version: string | null;
  traffic: Traffic;
}

const fields = streamFields.filter((field) => field.group === 'limits');
const LATER = new Set(['duplicate_window', 'max_consumers', 'consumer_limits']);
const limits = fields.filter((field) => field.name !== 'retention' && !LATER.has(field.name));
const others = fields.filter((field) => LATER.has(field.name));

/**
 * The wizard's step for the retention policy and the limits. It shows the effect of each limit on the expected traffic.
 */
export function LimitsStep({ draft, version, traffic }: LimitsStepProps) {
  const config = draft.config as StreamConfig;
  const mine = draft.problems.filter((problem) => problem.field === 'retention');
  const hints = limitHints(config, traffic);
  return (
    <>
      <ChoiceCards
        label="Retention"
        value={config.retention ?? 'limits'}
        onChange={(retention) => draft.set('retention', retention)}
        options={retentions}
      />
      <div className={styles.advice}>
        <ProblemNotes problems={mine} onWay={draft.onWay} showErrors />
      </div>
      <h3 className={styles.heading}>Limits</h3>
      <FieldGroup fields={limits} draft={draft} version={version} hints={hints} />
      <h3 className={styles.heading}>Duplicates and consumers</h3>
      <FieldGroup fields={others} draft={draft} version={version} hints={hints} />
    </>
  );
}

const retentions = [
  {
    id: 'limits',
    label: 'Limits',
    figure: <RetentionFigure retention="limits" />,
    text: 'The stream removes messages only when it reaches a limit: age, bytes or count. Acks remove nothing.',
  },
  {
    id: 'interest',
    label: 'Interest',
    figure: <RetentionFigure retention="interest" />,
    text: 'The stream keeps a message until every consumer of its subject has acked it.',
  },
  {
    id: 'workqueue',
    label: 'Work queue',
    figure: <RetentionFigure retention="workqueue" />,
    text: 'One consumer per subject. Its ack removes the message.',
  },
] as const;

/**
 * For each retention policy, how many of the 13 messages in `RetentionFigure` are deleted, and how many are acked but
 * still stored.
 */
const shares: Record<Retention, { gone: number; acked: number }> = {
  limits: { gone: 2, acked: 4 },
  interest: { gone: 3, acked: 2 },
  workqueue: { gone: 6, acked: 0 },
};
const CELLS = Array.from({ length: 13 }, (_, index) => index);

interface RetentionFigureProps {
  retention: Retention;
}

/**
 * Illustrates which messages a retention policy keeps. Removed messages are dashed, acked ones that are kept have a
 * check mark, and unacked ones are solid.
 */
function RetentionFigure({ retention }: RetentionFigureProps) {
  const { gone, acked } = shares[retention];
  return (
    <svg viewBox="0 0 188 24" width="100%" height="24" preserveAspectRatio="xMinYMid meet" aria-hidden="true">
      {CELLS.map((cell) => (
        <g key={cell} transform={`translate(${2 + cell * 14} 4)`} fill="none">
          {cell < gone && <rect width="9" height="12" rx="1.5" stroke="var(--line-control)" strokeDasharray="2 2" />}
          {cell >= gone && cell < gone + acked && (
            <>
              <rect width="9" height="12" rx="1.5" stroke="var(--text-2)" strokeWidth="1.25" />
              <path d="M2.2 6 4 7.8 7 4.2" stroke="var(--text-2)" strokeWidth="1.25" />
            </>
          )}
          {cell >= gone + acked && <rect width="9" height="12" rx="1.5" fill="var(--text-2)" stroke="var(--text-2)" />}
        </g>
      ))}
      <path d="M0 21.5h188" stroke="var(--line-2)" />
    </svg>
  );
}
