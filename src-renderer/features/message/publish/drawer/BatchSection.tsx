import type { PublishDraft } from '#features/message/model/publish-draft.ts';
import type { PublishResult } from '#features/message/model/publish.ts';
import { BatchWarning } from '#renderer/features/cluster/version/index.ts';
import { useHost, useWork } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import styles from '../PublishDrawer.module.css';

interface BatchSectionProps {
  draft: PublishDraft;
  canAdd: boolean;
  batch: readonly PublishDraft[];
  onBatch: (batch: readonly PublishDraft[]) => void;
  onResult: (result: PublishResult) => void;
}

/**
 * The section of the Publish drawer that collects messages and publishes them as an atomic batch. The stream stores
 * either all of them or none, and must have `allow_atomic` set.
 */
export function BatchSection({ draft, canAdd, batch, onBatch, onResult }: BatchSectionProps) {
  const host = useHost();
  const { isBusy, error: refusal, run } = useWork('publish.batch');
  const publish = () =>
    run(async () => {
      const result = await host.call('publish.batch', { messages: [...batch] });
      onResult(result);
      if (result.at === 'acked') onBatch([]);
    });
  return (
    <Section
      title="Atomic batch"
      end={
        <Button
          size="sm"
          icon="plus"
          isDisabled={!canAdd || batch.length >= 1_000}
          onPress={() => onBatch([...batch, draft])}
        >
          Add message to batch
        </Button>
      }
    >
      {batch.length === 0 ? (
        <p className={styles.note}>
          The server stores all messages of the batch or none. You need at least two messages, and a stream with
          allow_atomic.
        </p>
      ) : (
        <>
          <ol className={styles.list}>
            {batch.map((item, i) => (
              <li key={i} className={styles.item}>
                <span>{i + 1}</span>
                <span className={styles.subject}>{item.subject}</span>
                <IconButton
                  icon="close"
                  size="sm"
                  label={`Remove message ${i + 1} from the batch`}
                  onPress={() => onBatch(batch.filter((_, at) => at !== i))}
                />
              </li>
            ))}
          </ol>
          <div className="stack">
            <BatchWarning />
            <Button busy={isBusy} isDisabled={batch.length < 2} onPress={() => void publish()}>
              Publish batch of {batch.length}
            </Button>
          </div>
        </>
      )}
      {refusal && <ErrorNote error={refusal} />}
    </Section>
  );
}
