import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { GroupPlates } from '#renderer/features/cluster/plates/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { count } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { lasting } from '#renderer/ui/times.ts';
import { resumeConsumer, unpinConsumer } from '../consumer-actions.tsx';
import { ConsumerFacts } from '../list/ConsumerFacts.tsx';
import { RedeliverySchedule } from '../RedeliverySchedule.tsx';
import styles from './ConsumerOverview.module.css';
import type { DeliveryRates } from './delivery-rates.ts';
import { PositionLine } from './PositionLine.tsx';
import { useConsumerConfig } from './use-consumer-config.ts';

/**
 * The minimum severity at which a consumer's problem is explained in a note. For milder ones, the status chip in the
 * bar is enough.
 */
const WORTH_A_NOTE = 3;

/**
 * The Overview tab of a consumer. It shows the consumer's position in the stream, its figures and replicas, and what
 * happens to a message that gets no ack.
 */
export function ConsumerOverview({ consumer, rates }: { consumer: ConsumerSummary; rates: DeliveryRates | null }) {
  const now = useNow(1_000);
  const stream = useTopic('stream.list', null)?.find((item) => item.name === consumer.stream);
  const config = useConsumerConfig(consumer);
  const { figures } = consumer;
  const acks = consumer.ack_policy !== 'none';
  const context = { stream: consumer.stream, consumer: consumer.name };
  return (
    <div className={styles.overview}>
      {figures.paused && (
        <Note
          kind="plain"
          title="Paused"
          className={styles.wide}
          actions={<ActionButton action={resumeConsumer} context={context} size="sm" words="label" />}
        >
          {figures.pauseRemainingMs === null
            ? 'It delivers no messages until you resume it.'
            : `It delivers no messages for another ${lasting(figures.pauseRemainingMs)}.`}
        </Note>
      )}
      {consumer.trouble.text !== null && consumer.trouble.rank <= WORTH_A_NOTE && !figures.paused && (
        <Note kind={consumer.leader === null ? 'down' : 'late'} className={styles.wide}>
          {consumer.trouble.text}
        </Note>
      )}
      {stream && (
        <Panel title={`Position on ${consumer.stream}`} className={styles.wide}>
          <PositionLine
            first={stream.first_seq}
            last={stream.last_seq}
            marks={[
              {
                name: consumer.name,
                floor: figures.ack_floor.stream_seq,
                delivered: figures.delivered.stream_seq,
                acks,
              },
            ]}
          />
        </Panel>
      )}
      <Panel title="Figures">
        <ConsumerFacts consumer={consumer} now={now} />
      </Panel>
      <Panel title="Deliveries" end={rates && `over the last ${Math.round(rates.seconds)} s`}>
        <Facts
          rows={[
            ['Delivered', rates ? `${figure(rates.deliveredPerSecond)} a second` : '–'],
            acks && ['Ack floor', rates ? `${figure(rates.ackedPerSecond)} a second` : '–'],
            ['Redelivered', rates ? `${figure(rates.redeliveredPerMinute)} a minute` : '–'],
            acks && ['After ack wait', rates ? perMinute(rates.causes?.ackWaitPerMinute) : '–'],
            acks && ['Naks', rates ? perMinute(rates.causes?.nakedPerMinute) : '–'],
            ['Waiting for an ack', count(figures.num_ack_pending)],
          ]}
        />
        <p className={styles.small}>
          The server reports each nak, but not when an ack wait ends. So “After ack wait” is the number of redeliveries
          without the naks. A nak with a delay counts immediately. If the consumer skips messages, the real number can
          be higher.
        </p>
      </Panel>
      <Panel title="Replicas">
        <GroupPlates
          group={consumerGroupId(consumer.stream, consumer.name)}
          nodes={consumer.replicas}
          leader={consumer.leader}
        />
        {consumer.stale && (
          <p className={styles.small}>
            The leader does not answer. These figures are the last ones that a replica reported.
          </p>
        )}
      </Panel>
      {acks && config && (
        <Panel title="Redelivery without an ack" className={styles.wide}>
          <RedeliverySchedule config={config} />
        </Panel>
      )}
      {figures.priority_groups.length > 0 && (
        <Panel title="Priority groups">
          <ul className={styles.groups}>
            {figures.priority_groups.map((group) => (
              <li key={group.group}>
                <b className="mono">{group.group}</b>
                <span className="mono">
                  {group.pinned_client_id === null ? 'no client is pinned' : `pinned to ${group.pinned_client_id}`}
                </span>
                {group.pinned_client_id !== null && (
                  <ActionButton
                    action={unpinConsumer}
                    context={{ ...context, group: group.group }}
                    size="sm"
                    words="label"
                  />
                )}
              </li>
            ))}
          </ul>
        </Panel>
      )}
    </div>
  );
}

function figure(value: number): string {
  return value > 0 && value < 10 ? value.toFixed(1) : count(Math.round(value));
}

function perMinute(value: number | undefined): string {
  return value === undefined ? 'unknown' : `${figure(value)} a minute`;
}
