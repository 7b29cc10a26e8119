import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { GroupPlates } from '#renderer/features/cluster/plates/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { deleteConsumer, openConsumer } from '../consumer-actions.tsx';
import { PositionLine } from '../detail/PositionLine.tsx';
import { ConsumerFacts } from './ConsumerFacts.tsx';
import styles from './ConsumerInspector.module.css';

interface ConsumerInspectorProps {
  consumer: ConsumerSummary;
  onClose: () => void;
}

/**
 * The side panel for the consumer selected in the list. It shows the consumer's position and figures, and links to its
 * screen.
 */
export function ConsumerInspector({ consumer, onClose }: ConsumerInspectorProps) {
  const now = useNow(1_000);
  const stream = useTopic('stream.list', null)?.find((item) => item.name === consumer.stream);
  const context = { stream: consumer.stream, consumer: consumer.name };
  return (
    <Inspector
      label={`Consumer ${consumer.name}`}
      onClose={onClose}
      head={
        <>
          <Icon name="users" />
          <h2 className="mono ellipsis">{consumer.name}</h2>
        </>
      }
    >
      <Section>
        <div className={styles.actions}>
          <ActionButton action={openConsumer} context={context} words="label" withIcon={false} />
          <ActionButton action={deleteConsumer} context={context} words="label" className={styles.end} />
        </div>
      </Section>
      {stream && (
        <Section title="Position">
          <PositionLine
            first={stream.first_seq}
            last={stream.last_seq}
            marks={[
              {
                name: consumer.name,
                floor: consumer.figures.ack_floor.stream_seq,
                delivered: consumer.figures.delivered.stream_seq,
                acks: consumer.ack_policy !== 'none',
              },
            ]}
          />
        </Section>
      )}
      <Section title="Figures">
        <ConsumerFacts consumer={consumer} now={now} />
      </Section>
      <Section title="Replicas">
        <GroupPlates
          group={consumerGroupId(consumer.stream, consumer.name)}
          nodes={consumer.replicas}
          leader={consumer.leader}
        />
      </Section>
    </Inspector>
  );
}
