import { useState } from 'react';
import { formatLength } from '#basics/text/elapsed.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { MOCK_HEADER, whoAnswered } from '#features/project/model/mock/who-answered.ts';
import { whyOtherRun, type PresentRequest } from '#features/project/model/request/other-run.ts';
import {
  countExpectations,
  describeCheck,
  verdictOf,
  type RequestOutcome,
  type StepOutcome,
} from '#features/project/model/request/outcome.ts';
import { ShowTraceOfSent } from '#renderer/state/ShowTrace.tsx';
import { bytesOf } from '#renderer/ui/base64.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { DiffView } from '#renderer/ui/diff/DiffView.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { hexLines } from '#renderer/ui/hex.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { clock } from '#renderer/ui/times.ts';
import styles from './Outcome.module.css';
import { VerdictChip } from './VerdictChip.tsx';

const ICONS = {
  'ruled-out': { name: 'check', label: 'met', className: 'text-ok' },
  found: { name: 'error', label: 'not met', className: 'text-down' },
  'not-checked': { name: 'warn', label: 'not checked', className: 'text-late' },
} as const;

interface OutcomeProps {
  outcomes: readonly RequestOutcome[];
  present: PresentRequest;
  /** Called when the user goes to another screen. */
  onLeave?: (() => void) | undefined;
}

/** The result of a request: its checks, the replies, and the differences from the previous run. */
export function Outcome({ outcomes, present, onLeave }: OutcomeProps) {
  const [chosenAt, setChosenAt] = useState<string | null>(null);
  const index = Math.max(
    0,
    outcomes.findIndex(({ at }) => String(at) === chosenAt),
  );
  const shown = outcomes[index];
  if (!shown)
    return (
      <div className={styles.outcome}>
        <EmptyState icon="send" title="Not sent yet">
          The ack or the answer appears here, with everything that the request expects.
        </EmptyState>
      </div>
    );
  const before = outcomes[index + 1];
  const other = whyOtherRun(shown, present);
  const wordsOf = (run: RequestOutcome): string =>
    `${whyOtherRun(run, present) === null ? '' : 'was '}${verdictOf(run)}`;
  return (
    <div className={styles.outcome}>
      {other !== null && (
        <Note kind="late">
          <SafeText text={other} />
        </Note>
      )}
      <div className="stack gap-6">
        <p className="line">
          {other === null ? <VerdictChip outcome={shown} /> : <Chip>{wordsOf(shown)}</Chip>}
          <Select
            label="Run"
            size="sm"
            options={outcomes.map((run) => ({ id: String(run.at), label: runTime(run.at), detail: wordsOf(run) }))}
            value={String(shown.at)}
            onChange={setChosenAt}
            className={styles.runs}
          />
        </p>
        <p className="text-2 fs-12">
          {[countExpectations([shown]), formatLength(shown.tookMs), shown.environment ?? []].flat().join(', ')}
        </p>
      </div>
      <ol>
        {shown.steps.map((step, i) => (
          <Step key={i} step={step} before={before?.steps[i]} at={startOf(shown, i)} onLeave={onLeave} />
        ))}
      </ol>
    </div>
  );
}

/** Formats the time of a run, with its date unless that is today. */
function runTime(at: number): string {
  const dayOf = (time: number) => new Date(time).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
  return dayOf(at) === dayOf(Date.now()) ? clock(at) : `${dayOf(at)} ${clock(at)}`;
}

/** A time at which a step had not been sent yet, and the step before it had. */
function startOf({ at, steps }: RequestOutcome, step: number): number {
  return steps.slice(0, step).reduce((time, { tookMs = 0 }) => time + Math.floor(tookMs), at);
}

interface StepProps extends Pick<OutcomeProps, 'onLeave'> {
  step: StepOutcome;
  before: StepOutcome | undefined;
  at: number;
}

function Step({ step, before, at, onLeave }: StepProps) {
  const { name, subject, checks, answer, result } = step;
  const [isCompared, setCompared] = useState(false);
  const text = answer === null ? null : prettyAnswer(answer);
  const earlier = before?.answer == null ? null : prettyAnswer(before.answer);
  const who = whoAnswered(result);
  const differs = text !== null && earlier !== null && text !== earlier;
  return (
    <li className="stack gap-6 shrinks">
      <div className="line">
        <h3 className="fw-semi ellipsis grow">
          <SafeText text={name} />
          {name !== subject && <span className="mono text-3 fs-12"> {subject}</span>}
        </h3>
        <ShowTraceOfSent subject={subject} at={at} result={result} onShown={onLeave} />
      </div>
      <ul>
        {checks.map((check, i) => (
          <li key={i} className="line">
            <Icon {...ICONS[check.result ?? (check.isMet ? 'ruled-out' : 'found')]} size={12} />
            <SafeText text={describeCheck(check)} />
          </li>
        ))}
      </ul>
      {who !== null && (
        <SafeText
          text={who}
          className={result?.at === 'replied' && result.others ? 'text-late fs-12' : 'text-2 fs-12'}
        />
      )}
      {result?.at === 'acked' && !result.ack.isUnconfirmed && (
        <p className="text-2 fs-12">
          {result.ack.stream} {result.ack.duplicate ? 'has its message id already, in' : 'stored it as'} message{' '}
          {result.ack.seq}.
        </p>
      )}
      {text !== null && text !== '' && !isCompared && <Code label="answer" text={text} wrap />}
      {text === null && result?.at === 'replied' && <BinaryAnswer base64={result.payload} />}
      {result?.at === 'replied' && <ReplyHeaders headers={result.headers} />}
      {differs && (
        <Button size="sm" variant="quiet" aria-expanded={isCompared} onPress={() => setCompared(!isCompared)}>
          {isCompared ? 'Show the answer' : 'Compare with the answer before'}
        </Button>
      )}
      {differs && isCompared && (
        <DiffView label="Answers" before={earlier} after={text} beforeTitle="Before" afterTitle="This run" />
      )}
    </li>
  );
}

/** Leaves out the headers that mark a mock, because a sentence names it. */
function ReplyHeaders({ headers }: { headers: readonly (readonly [string, string])[] }) {
  const lines = headers.flatMap(([name, value]) => (name.startsWith(MOCK_HEADER) ? [] : `${name}: ${value}`));
  if (lines.length === 0) return null;
  return (
    <>
      <p className="text-2 fs-12">The headers of the answer:</p>
      <Code label="headers" text={lines.join('\n')} wrap />
    </>
  );
}

/** Only a call has the bytes, and only if they are short and cannot have a secret. */
function BinaryAnswer({ base64 }: { base64: string }) {
  if (base64 === '') return <p className="text-3 fs-12">The answer is no text, and is not shown.</p>;
  const hex = hexLines(bytesOf(base64));
  return (
    <>
      <p className="text-2 fs-12">The answer is no text. Its bytes in hex:</p>
      <Code label="answer" text={hex} wrap />
    </>
  );
}

/** Pretty-prints a reply if it is JSON. Returns any other reply unchanged. */
function prettyAnswer(text: string): string {
  const read = formatJson(text);
  return read.isJson ? read.text : text;
}
