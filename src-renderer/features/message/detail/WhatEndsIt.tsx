import { useAnswer } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from '../messages.module.css';

/** A debounce delay, so that no request is sent for a message that is selected only briefly. */
const QUIET_MS = 300;

/** Explains which limit or consumer keeps the message in the stream, and what will delete it. */
export function WhatEndsIt({ stream, seq }: { stream: string; seq: number }) {
  const { answer } = useAnswer('diagnosis.message', { stream, seq }, { quietMs: QUIET_MS });
  if (answer?.seq !== seq || answer.stream !== stream) return null;
  return (
    <details className={cx(styles.part, styles.ends)}>
      <summary>What keeps it, and what ends it</summary>
      <p>
        <SafeText text={answer.keeps.join(' ')} />
      </p>
      {answer.ends.length === 0 && !answer.isUnchecked && <p>None of the present settings ends it.</p>}
      <ul>
        {answer.ends.map(({ by, text }) => (
          <li key={by}>
            <SafeText text={text} />
          </li>
        ))}
      </ul>
    </details>
  );
}

/** Explains why a sequence has no message, as far as the stream's counters and settings show it. */
export function WhyItIsGone({ stream, seq }: { stream: string; seq: number }) {
  const { error, isCurrent } = useAnswer('diagnosis.message', { stream, seq }, { quietMs: QUIET_MS });
  return isCurrent && error?.code === 'message-not-found' ? <SafeText text={error.help} /> : null;
}
