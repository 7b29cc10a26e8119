import { useState, type ReactNode } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { FilterInput } from '#renderer/ui/FilterInput.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { CreateCapture } from './CreateCapture.tsx';
import styles from './DeadLetters.module.css';
import { LetterDetail } from './LetterDetail.tsx';
import { LetterList } from './LetterList.tsx';
import { MessageChecks } from './MessageChecks.tsx';
import { RepublishDialog } from './RepublishDialog.tsx';
import { useLetters } from './use-letters.ts';

/**
 * The screen that lists dead letters: messages that reached max_deliver or were terminated. The user can read them and
 * publish them again.
 */
export function DeadLettersScreen({ links }: { links: ReactNode }) {
  const capture = useTopic('deadLetters.capture', null);
  const [filter, setFilter] = useState('');
  const [selected, setSelected] = useState<number | null>(null);
  const letters = useLetters(capture, filter);
  const shown = letters.letters.find((letter) => letter.advisorySeq === selected) ?? null;
  const publishAll = () =>
    openDialog((close) => (
      <RepublishDialog
        of={letters.of}
        onClose={() => {
          close();
          letters.reload();
        }}
      />
    ));
  return (
    <div className="fill-row">
      <div className="fill-column">
        <ScreenBar
          title="Streams"
          actions={
            capture?.at === 'captured' && (
              <>
                <FilterInput
                  label="Filter by stream or STREAM/CONSUMER"
                  placeholder="ORDERS/billing"
                  value={filter}
                  onChange={setFilter}
                  className={styles.filter}
                />
                {letters.letters.length > 1 && (
                  <Button icon="send" onPress={publishAll}>
                    Publish all again
                  </Button>
                )}
                <Button icon="restart" onPress={letters.reload}>
                  Reload
                </Button>
              </>
            )
          }
        >
          {links}
        </ScreenBar>
        <MessageChecks letters={letters.letters} onGone={letters.reload} />
        {capture?.at === 'missing' && <CreateCapture />}
        {capture?.at === 'unknown' && (
          <div className={styles.note}>
            <Note kind="late" title={capture.reason} role="status" />
          </div>
        )}
        {capture?.at === 'captured' && !(capture.maxDeliveries && capture.terminated) && (
          <div className={styles.note}>
            <Note kind="late" title={`${capture.stream} records only some dead letters`}>
              {capture.maxDeliveries
                ? 'It misses messages that a client terminated. Add $JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.> to its subjects.'
                : 'It misses messages that reached max_deliver. Add $JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.> to its subjects.'}
            </Note>
          </div>
        )}
        {letters.error && (
          <div className={styles.note}>
            <ErrorNote error={letters.error} actions={<Button onPress={letters.reload}>Reload</Button>} />
          </div>
        )}
        {capture?.at === 'captured' && letters.isRead && letters.letters.length === 0 && (
          <div className={styles.note}>
            <EmptyState icon="check" title={`No dead letters since ${dateAndClock(capture.since)}`}>
              {filter === ''
                ? 'You will see a message here when it reaches max_deliver without an ack, or when a client terminates it. Earlier ones are not known, because nothing stored them.'
                : 'This stream or consumer has none. Clear the filter to see all dead letters.'}
            </EmptyState>
          </div>
        )}
        {letters.letters.length > 0 && (
          <LetterList
            letters={letters.letters}
            selected={selected}
            onSelect={setSelected}
            onMore={letters.hasMore ? letters.more : null}
          />
        )}
        {capture?.at === 'captured' && (
          <p className="band text-3 fs-12" role="status">
            {counted(capture.messages, 'notice')} in {capture.stream}
          </p>
        )}
      </div>
      {shown && (
        <LetterDetail
          key={shown.advisorySeq}
          letter={shown}
          onClose={() => setSelected(null)}
          onChanged={letters.reload}
        />
      )}
    </div>
  );
}
