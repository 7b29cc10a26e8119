import { useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { LiveSource } from '#features/message/model/live.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { useLive } from './live-store.ts';
import styles from './LiveScreen.module.css';

const PREVIEW = [
  ['Time', 'Subject', 'Size', 'Payload'],
  ['09:30:01.204', 'invoices.eu.sent', '38 B', '{"id":4711,"total":12.5}'],
  ['09:30:01.219', 'emails.send', '52 B', '{"template":"invoice"}'],
  ['09:30:02.007', 'invoices.us.paid', '21 B', '{"id":4698}'],
];

interface LiveEmptyProps {
  onTail: (source: LiveSource) => Promise<void>;
  /** Why the last tail ended, if the user did not stop it. */
  ended: string | null;
  isUp: boolean;
}

const EVERYTHING: LiveSource = { kind: 'core', subject: '>', queue: null };

/** The empty state of the Live screen. It offers to subscribe to all subjects, or to restart a tail that has ended. */
export function LiveEmpty({ onTail, ended, isUp }: LiveEmptyProps) {
  const sources = useLive((state) => state.sources);
  const [refusal, setRefusal] = useState<string | null>(null);
  const start = async (all: readonly LiveSource[]) => {
    setRefusal(null);
    try {
      for (const source of all) await onTail(source);
    } catch (error) {
      setRefusal(toErrorData(error, 'live.open').message);
    }
  };
  return (
    <div className={styles.empty}>
      {ended !== null && <Note kind="late" title={ended} role="status" />}
      {refusal !== null && <Note kind="down" title={refusal} role="alert" />}
      <EmptyScreen
        icon="live"
        title="No subscriptions"
        preview={PREVIEW}
        actions={
          <>
            {ended !== null && sources.length > 0 && (
              <Button variant="primary" isDisabled={!isUp} onPress={() => void start(sources)}>
                Restart
              </Button>
            )}
            <Button isDisabled={!isUp} onPress={() => void start([EVERYTHING])}>
              Subscribe to all subjects
            </Button>
          </>
        }
      >
        {isUp
          ? 'Enter a subject to see its new messages, stored or not. Jetlab keeps the newest 200,000 while this page is open.'
          : 'The cluster is stopped, so there are no messages. Start it on the Cluster screen.'}
      </EmptyScreen>
    </div>
  );
}
