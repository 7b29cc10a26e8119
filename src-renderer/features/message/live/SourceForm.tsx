import { useId, useState, type FormEvent } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { LiveSource } from '#features/message/model/live.ts';
import { useTopic } from '#renderer/host/index.ts';
import { usePrefilled } from '#renderer/state/prefill.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { looksLikeJson, PayloadEditor } from '../payload/index.ts';
import styles from './LiveScreen.module.css';
import { EMPTY_SOURCE, offeredSubjects, parseSource, type SourceDraft } from './source-draft.ts';

interface SourceFormProps {
  /** Adds the source. Rejects if the host refuses it. */
  onAdd: (source: LiveSource) => Promise<void>;
  onCancel?: (() => void) | undefined;
}

/**
 * Passed to the editor for the automatic reply to requests, so that the editor shows no format selector. The reply is
 * treated as JSON if it looks like JSON, otherwise as text.
 */
const NO_FORMS = [] as const;
const KINDS = [
  { id: 'core', label: 'Core subject', detail: 'all new messages' },
  { id: 'stream', label: 'Stream', detail: 'stored messages' },
  { id: 'system', label: 'System account', detail: 'server events' },
] as const;
const STARTS = [
  { id: 'new', label: 'From now' },
  { id: 'last', label: 'From the last message' },
  { id: 'first', label: 'From the first message' },
] as const;

/** Asks for a subject, stream or system subject to subscribe to. */
export function SourceForm({ onAdd, onCancel }: SourceFormProps) {
  const streams = useTopic('stream.list', null) ?? [];
  const [draft, setDraft] = useState<SourceDraft>(EMPTY_SOURCE);
  const [error, setError] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [isAnswering, setAnswering] = useState(false);
  usePrefilled('listen', (source) => {
    setDraft({ ...EMPTY_SOURCE, ...source, members: String(source.members) });
    setAnswering(source.answers !== '');
  });
  const listId = useId();
  const errorId = useId();
  const change = (part: Partial<SourceDraft>) => {
    setDraft({ ...draft, ...part });
    setError(null);
  };
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    const parsed = parseSource(isAnswering ? draft : { ...draft, answers: '' });
    if ('problem' in parsed) {
      setError(parsed.problem);
      return;
    }
    setBusy(true);
    try {
      await onAdd(parsed.source);
      setDraft(EMPTY_SOURCE);
    } catch (refusal) {
      setError(toErrorData(refusal, 'live.open').message);
    } finally {
      setBusy(false);
    }
  };
  return (
    <form className="line wrap" aria-label="New source" onSubmit={(event) => void submit(event)}>
      <Select
        label="Kind of source"
        className={styles.kind}
        options={KINDS}
        value={draft.kind}
        onChange={(kind) => change({ kind })}
      />
      {draft.kind === 'stream' && (
        <Select
          label="Stream"
          mono
          className={styles.kind}
          options={streams.map(({ name }) => ({ id: name, label: name }))}
          value={draft.stream}
          onChange={(stream) => change({ stream })}
        />
      )}
      <Input
        mono
        aria-label={draft.kind === 'stream' ? 'Subject filter (optional)' : 'Subject'}
        aria-describedby={errorId}
        aria-invalid={error !== null}
        placeholder={draft.kind === 'stream' ? 'all subjects' : draft.kind === 'system' ? '$SYS.>' : 'orders.>'}
        list={listId}
        autoFocus={onCancel !== undefined}
        value={draft.subject}
        onChange={(subject) => change({ subject })}
        className={styles.subjectField}
      />
      <datalist id={listId}>
        {draft.kind !== 'system' &&
          offeredSubjects(draft.subject, streams).map(({ subject, from }) => (
            <option key={subject} value={subject}>
              {from}
            </option>
          ))}
      </datalist>
      {draft.kind === 'core' && (
        <Input
          aria-label="Queue group (optional)"
          placeholder="queue group"
          value={draft.group}
          onChange={(group) => change({ group })}
          className={styles.narrow}
        />
      )}
      {draft.kind === 'core' && draft.group !== '' && (
        <Input
          aria-label="Number of queue group members"
          inputMode="numeric"
          unit="members"
          value={draft.members}
          onChange={(members) => change({ members })}
          className={styles.narrow}
        />
      )}
      {draft.kind === 'core' && (
        <Checkbox isOn={isAnswering} onChange={setAnswering}>
          Answer requests
        </Checkbox>
      )}
      {draft.kind === 'stream' && (
        <Select
          label="Start"
          options={STARTS}
          value={draft.start}
          onChange={(start) => change({ start })}
          className={styles.kind}
        />
      )}
      <Button type="submit" variant="primary" icon="live" busy={isBusy}>
        {' '}
        Subscribe{' '}
      </Button>
      {onCancel && (
        <Button variant="quiet" onPress={onCancel}>
          Cancel
        </Button>
      )}
      <span id={errorId} className="text-down fs-12" role="alert">
        {error}
      </span>
      {draft.kind === 'core' && isAnswering && (
        <div className={styles.answer}>
          <PayloadEditor
            label="Answer to each request"
            value={{ form: looksLikeJson(draft.answers) ? 'json' : 'text', text: draft.answers }}
            onChange={({ text }) => change({ answers: text })}
            lines={4}
            forms={NO_FORMS}
            hasFields
          />
        </div>
      )}
    </form>
  );
}
