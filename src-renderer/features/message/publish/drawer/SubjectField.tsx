import { useId, useState } from 'react';
import { subjectMatches } from '#basics/subject/subject.ts';
import type { PublishDraft, PublishProblem } from '#features/message/model/publish-draft.ts';
import { OWN_READER } from '#features/stream/model/consumer.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Field } from '#renderer/ui/Field.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { streamsTaking } from '../format-publish.ts';
import styles from '../PublishDrawer.module.css';
import { FieldProblem, isWrong } from './field-problem.tsx';
import { Forecast } from './Forecast.tsx';
import { useSubjectCompletions } from './use-subject-completions.ts';

interface SubjectFieldProps {
  draft: PublishDraft;
  problems: readonly PublishProblem[];
  onChange: (part: Partial<PublishDraft>) => void;
  /** Set if the message must be published with JetStream. Hides the choice between JetStream, Core and Request. */
  isAckWanted?: boolean;
}

const HOW = [
  { id: 'jetstream', label: 'JetStream' },
  { id: 'core', label: 'Core' },
  { id: 'request', label: 'Request' },
] as const;

/**
 * The field for the subject. It names the stream that would store the message, and lets the user choose whether to wait
 * for an ack, a reply or nothing.
 */
export function SubjectField({ draft, problems, onChange, isAckWanted = false }: SubjectFieldProps) {
  const streams = useTopic('stream.list', null) ?? [];
  const listId = useId();
  const completions = useSubjectCompletions(draft.subject.trim(), streams);
  const taking = streamsTaking(draft.subject.trim(), streams);
  const [stream] = taking;
  const consumers = (useTopic(stream === undefined ? null : 'consumer.list', { stream: stream ?? '' }) ?? [])
    .filter(({ name, untold }) => !untold && !name.startsWith(OWN_READER))
    .filter(
      ({ filters }) => filters.length === 0 || filters.some((filter) => subjectMatches(draft.subject.trim(), filter)),
    )
    .map(({ name }) => name);
  // The user is still typing: a subject that ends in a dot is not an error yet.
  const isBegun = /[^.]\.$/.test(draft.subject);
  const isSubjectWrong = isWrong(problems, 'subject') && !isBegun;
  const isComplete = draft.subject !== '' && !isBegun && !isSubjectWrong;
  const known =
    taking.length === 0 ? 'No stream has' : `${taking.join(' and ')} ${taking.length === 1 ? 'has' : 'have'}`;
  return (
    <>
      <Field label="Subject">
        {(ids) => (
          <Input
            {...ids}
            aria-invalid={isSubjectWrong && draft.subject !== ''}
            mono
            size="lg"
            list={listId}
            placeholder="orders.eu.created"
            value={draft.subject}
            onChange={(subject) => onChange({ subject })}
          />
        )}
      </Field>
      <datalist id={listId}>
        {completions.map(({ subject, from }) => (
          <option key={subject} value={subject}>
            {from}
          </option>
        ))}
      </datalist>
      {isBegun && (
        <p className={styles.note}>
          <Icon name="info" size={14} />
          Type the next token after the dot.
        </p>
      )}
      {draft.subject !== '' && !isBegun && <FieldProblem problems={problems} field="subject" />}
      {isComplete && <Forecast draft={draft} meanwhile={`${known} this subject.`} />}
      {isComplete && consumers.length > 0 && (
        <p className={styles.note}>
          Consumers: {consumers.slice(0, 4).join(', ')}
          {consumers.length > 4 ? ' and more' : ''}
        </p>
      )}
      {!isAckWanted && (
        <div className={styles.note}>
          <Segmented label="Publish mode" options={HOW} value={draft.how} onChange={(how) => onChange({ how })} />
          {draft.how !== 'core' && (
            <TimeoutInput timeoutMs={draft.timeoutMs} onChange={(timeoutMs) => onChange({ timeoutMs })} />
          )}
          {draft.how === 'core' && (
            <Input
              className="grow"
              mono
              aria-label="Reply subject (optional)"
              placeholder="reply subject"
              value={draft.reply}
              onChange={(reply) => onChange({ reply })}
            />
          )}
        </div>
      )}
      <FieldProblem problems={problems} field="reply" />
    </>
  );
}

/**
 * The input for the reply timeout. It shows the text as typed until it loses the focus, because clamping after each
 * digit would change the number being typed.
 */
function TimeoutInput({ timeoutMs, onChange }: { timeoutMs: number; onChange: (timeoutMs: number) => void }) {
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <Input
      className={styles.small}
      aria-label="Maximum wait for a reply in milliseconds"
      inputMode="numeric"
      unit="ms"
      value={typed ?? String(timeoutMs)}
      onChange={(text) => {
        const digits = text.replaceAll(/\D/g, '');
        setTyped(digits);
        onChange(Math.min(120_000, Math.max(10, Number(digits))));
      }}
      onBlur={() => setTyped(null)}
    />
  );
}
