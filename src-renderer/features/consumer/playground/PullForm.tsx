import { useState, type FormEvent } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { describeNext } from '#features/consumer/model/describe-next.ts';
import type { PlaygroundState } from '#features/consumer/model/playground.ts';
import { usePrefilled } from '#renderer/state/prefill.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './Playground.module.css';

interface PullFormProps {
  state: PlaygroundState;
  onPull: (asked: { count: number; expiresMs: number; group: string | null }) => Promise<unknown>;
}

/** The form that pulls messages from the consumer. */
export function PullForm({ state, onPull }: PullFormProps) {
  const groups = state.config.priorityGroups;
  const [count, setCount] = useState('1');
  const [seconds, setSeconds] = useState('5');
  const [group, setGroup] = useState<string | null>(groups[0] ?? null);
  const [error, setError] = useState<string | null>(null);
  usePrefilled('pull', (wanted) => setCount(String(wanted)));
  const wanted = Number(count);
  const expires = Number(seconds);
  const isValid = Number.isInteger(wanted) && wanted >= 1 && wanted <= 100 && expires >= 0.1 && expires <= 60;
  const pull = async (event: FormEvent) => {
    event.preventDefault();
    if (!isValid) return;
    setError(null);
    try {
      await onPull({ count: wanted, expiresMs: Math.round(expires * 1_000), group });
    } catch (refusal) {
      setError(toErrorData(refusal, 'playground.pull').message);
    }
  };
  return (
    <form className="line wrap" aria-label="Pull" onSubmit={(event) => void pull(event)}>
      <Input
        className={styles.small}
        mono
        inputMode="numeric"
        aria-label="Number of messages, 1 to 100"
        aria-invalid={!isValid}
        unit="messages"
        value={count}
        onChange={setCount}
      />
      <Input
        className={styles.small}
        mono
        inputMode="decimal"
        aria-label="Maximum wait in seconds"
        aria-invalid={!isValid}
        unit="s"
        value={seconds}
        onChange={setSeconds}
      />
      {groups.length > 0 && (
        <Select
          label="Priority group"
          className={styles.small}
          options={groups.map((group) => ({ id: group, label: group }))}
          value={group}
          onChange={setGroup}
        />
      )}
      <Button type="submit" variant="primary" icon="catching-up" isDisabled={!isValid}>
        Pull
      </Button>
      <span className="text-2 fs-12" role="status">
        {error ?? describePull(state)}
      </span>
    </form>
  );
}

/** Describes the state of the last pull request, and what the next one would get. */
function describePull({ asked, lastEnd, figures }: PlaygroundState): string {
  const now = asked > 0 ? `Waiting for ${counted(asked, 'message')}.` : lastEnd && `${lastEnd}.`;
  return [now, figures && describeNext(figures.next)].filter(Boolean).join(' ');
}
