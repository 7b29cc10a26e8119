import { useEffect, useRef, useState } from 'react';
import { formatLength } from '#domain/text/elapsed.ts';
import type { TraceStep } from '#features/play/model/status.ts';
import { useCall } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { usePlay } from './play-state.ts';
import styles from './Play.module.css';

const ICONS: Record<TraceStep['outcome'], IconName> = {
  passed: 'check',
  waiting: 'clock',
  lost: 'error',
  unknown: 'info',
};

/** Publishes one message on a subject of the design, and lists the steps of its path that have been observed so far. */
export function FollowMessage({ subjects }: { subjects: readonly string[] }) {
  const send = useCall('play.sendOne');
  const [wanted, setWanted] = useState<string | null>(null);
  const subject = subjects.find((candidate) => candidate === wanted) ?? subjects[0];
  const trace = usePlay(({ status }) => (status?.trace?.planned === subject ? status?.trace : null));
  const text = trace?.steps.map((step) => step.text).join('. ');
  const hasSent = useRef(false);
  useEffect(() => {
    if (text && hasSent.current && !send.isBusy) announce(text);
  }, [text, send.isBusy]);
  if (subject === undefined) return null;
  const follow = () => {
    hasSent.current = true;
    void send.call({ subject });
  };
  return (
    <Section title="Follow a message">
      <div className="grid gap-8">
        <Select
          label="Subject of the message"
          mono
          options={subjects.map((id) => ({ id, label: id }))}
          value={subject}
          onChange={setWanted}
        />
        <Button icon="send" busy={send.isBusy} onPress={follow}>
          Send one message
        </Button>
        {send.error && <ErrorNote error={send.error} />}
        {trace && (
          <ol className={styles.steps} aria-label={`The path of ${trace.subject}`}>
            {trace.steps.map(({ outcome, text, afterMs }, at) => (
              <li key={at}>
                <Icon name={ICONS[outcome]} size={14} label={outcome} />
                <span className="breaks">{text}</span>
                <span className="mono text-3">{outcome === 'passed' && formatLength(afterMs)}</span>
              </li>
            ))}
          </ol>
        )}
      </div>
    </Section>
  );
}
