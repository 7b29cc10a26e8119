import { useState } from 'react';
import type { Figure } from '#basics/check/check-result.ts';
import { formatCheck } from '#basics/check/format-check.ts';
import { formatClock } from '#basics/text/elapsed.ts';
import { describeNext } from '#features/consumer/model/describe-next.ts';
import type { InputOf } from '#features/contracts.ts';
import { answerOf, longFindings } from '#features/diagnosis/model/answer.ts';
import { nameOfAsset, type Asset } from '#features/diagnosis/model/asset.ts';
import type { Finding, Remedy, Verdict } from '#features/diagnosis/model/finding.ts';
import { remedyFor } from '#features/diagnosis/model/for-target.ts';
import { ActionButton, actionNamed } from '#renderer/actions/index.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { useCommandTarget } from '#renderer/state/command-target.ts';
import { useDestination } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import styles from './VerdictDialog.module.css';

/** What a diagnosis is about: an asset, a consumer, or publishing on a subject. */
export type Question = Asset | InputOf<'diagnosis.consumer'> | InputOf<'diagnosis.publish'>;

export function assetOf(context: Exclude<Question, { subject: string }>): Asset {
  return 'kind' in context ? context : { kind: 'consumer', ...context };
}

interface VerdictDialogProps {
  of: Question;
  onClose: () => void;
}

/** How long the Watch button observes the asset: long enough to see a client that pulls only every few seconds. */
const LONG_WATCH_MS = 10_000;
const KINDS = { critical: 'down', warning: 'late', info: 'plain' } as const;

/**
 * Shows a diagnosis: the cause, its effect, one action and the proof. A fold has all findings, the balance, and what
 * was not checked.
 */
export function VerdictDialog({ of, onClose }: VerdictDialogProps) {
  const isSubject = 'subject' in of;
  const [longRuns, setLongRuns] = useState(0);
  const asset = isSubject ? undefined : { ...assetOf(of), ...(longRuns > 0 && { watchMs: LONG_WATCH_MS }) };
  const assetAnswer = useAnswer('diagnosis.asset', asset, { again: longRuns });
  const publish = useAnswer('diagnosis.publish', isSubject ? of : undefined);
  const { answer, error, isCurrent } = isSubject ? publish : assetAnswer;
  return (
    <Dialog
      onClose={onClose}
      title={titleOf(of)}
      icon="search"
      size="lg"
      footer={
        <>
          {(asset?.kind === 'stream' || asset?.kind === 'consumer') && (
            <Button size="lg" busy={!isCurrent} onPress={() => setLongRuns(longRuns + 1)}>
              Watch for {LONG_WATCH_MS / 1_000} s
            </Button>
          )}
          <Button size="lg" variant="primary" onPress={onClose}>
            Close
          </Button>
        </>
      }
      leave={null}
    >
      {!answer && !error && <Skeleton height={120} />}
      {error && <ErrorNote error={error} />}
      {answer && <Answer verdict={answer} onLeave={onClose} />}
    </Dialog>
  );
}

function Answer({ verdict, onLeave }: { verdict: Verdict; onLeave: () => void }) {
  const { action, proof, rest, ...main } = answerOf(verdict);
  return (
    <div className={styles.answer}>
      <Cause finding={{ ...main, ways: action, evidence: proof }} isShort onLeave={onLeave} />
      <details className={styles.fold}>
        <summary>Show {new Intl.ListFormat('en-GB').format(rest)}</summary>
        <Details verdict={verdict} shown={{ action, proof }} onLeave={onLeave} />
      </details>
    </div>
  );
}

interface DetailsProps {
  verdict: Verdict;
  shown: { action: readonly Remedy[]; proof: readonly Figure[] };
  onLeave: () => void;
}

/** All that the short answer has not shown. */
function Details({ verdict, shown: { action, proof }, onLeave }: DetailsProps) {
  const { at, balance, next, facts, checks } = verdict;
  const [main, ...others] = longFindings(verdict);
  const notChecked = checks.filter(({ result }) => result === 'not-checked');
  const ruledOut = checks.filter(({ result }) => result === 'ruled-out');
  return (
    <div className={styles.answer}>
      {main && main.ways.length > action.length && (
        <section aria-label="Other ways out">
          <h3 className={styles.title}>Other ways out</h3>
          <Remedies ways={main.ways.slice(action.length)} onLeave={onLeave} />
        </section>
      )}
      <Figures
        title="More evidence"
        figures={main?.evidence.filter(({ label }) => !proof.some((shown) => shown.label === label)) ?? []}
      />
      {others.map((finding) => (
        <Cause key={finding.code} finding={finding} onLeave={onLeave} />
      ))}
      <Figures title="Balance" figures={balance} />
      {next && <p>{describeNext(next, at)}</p>}
      <Figures title="What else may matter" figures={facts} />
      {notChecked.length > 0 && (
        <section aria-label="Not checked">
          <h3 className={styles.title}>Not checked</h3>
          <Checks checks={notChecked} />
        </section>
      )}
      {ruledOut.length > 0 && (
        <section aria-label="Ruled out">
          <h3 className={styles.title}>Ruled out</h3>
          <Checks checks={ruledOut} />
        </section>
      )}
      <p className="text-2 fs-12">Read at {formatClock(at)}</p>
    </div>
  );
}

function Figures({ title, figures }: { title: string; figures: readonly Figure[] }) {
  if (figures.length === 0) return null;
  return (
    <section aria-label={title}>
      <h3 className={styles.title}>{title}</h3>
      <FigureList figures={figures} />
    </section>
  );
}

function FigureList({ figures }: { figures: readonly Figure[] }) {
  return (
    <dl className={styles.figures}>
      {figures.map(({ label, value }) => (
        <div key={`${label} ${value}`}>
          <dt>
            <SafeText text={label} />
          </dt>
          <dd>
            <SafeText text={value} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Checks({ checks }: Pick<Verdict, 'checks'>) {
  return (
    <ul className={styles.checks}>
      {checks.map((check) => (
        <li key={check.code}>
          <SafeText text={formatCheck(check)} />
        </li>
      ))}
    </ul>
  );
}

function titleOf(question: Question): string {
  return `Diagnosis of ${'subject' in question ? `a publish on ${question.subject}` : nameOfAsset(assetOf(question))}`;
}

interface CauseProps {
  finding: Pick<Finding, 'severity' | 'cause' | 'effect' | 'evidence' | 'ways'>;
  isShort?: boolean;
  onLeave: () => void;
}

function Cause({ finding: { severity, cause, effect, evidence, ways }, isShort = false, onLeave }: CauseProps) {
  return (
    <section className={styles.finding} aria-label={isShort ? 'Answer' : undefined}>
      <Note kind={KINDS[severity]} title={<SafeText text={cause} />} role="status">
        <SafeText text={effect} />
      </Note>
      {ways.length > 0 && <Remedies ways={ways} onLeave={onLeave} />}
      {evidence.length > 0 && <FigureList figures={evidence} />}
    </section>
  );
}

function Remedies({ ways, onLeave }: { ways: readonly Remedy[]; onLeave: () => void }) {
  return (
    <ul className={styles.ways}>
      {ways.map((remedy) => (
        <RemedyView key={remedy.text} remedy={remedy} onLeave={onLeave} />
      ))}
    </ul>
  );
}

/** A remedy, with the button that applies it and the equivalent command. */
export function RemedyView({ remedy, onLeave }: { remedy: Remedy; onLeave?: () => void }) {
  const { text, action: named } = remedy;
  const action = named && actionNamed(named.id);
  const target = useCommandTarget();
  const to = useDestination();
  const shown = target && remedyFor(remedy, target, to);
  return (
    <li>
      <SafeText text={text} />.
      {named && action && (
        <ActionButton
          // Close the diagnosis dialog before the action runs, because it would cover any dialog or page that the
          // action opens.
          action={{
            ...action,
            run: (context, tools) => {
              onLeave?.();
              return action.run(context, tools);
            },
          }}
          context={named.on}
          size="sm"
          className={styles.act}
        />
      )}
      {(shown?.command || shown?.nats) && (
        <div className={styles.commands}>
          {shown.command && <Code label="command" text={shown.command} wrap />}
          {shown.nats && <Code label="nats command" text={shown.nats} wrap />}
        </div>
      )}
    </li>
  );
}
