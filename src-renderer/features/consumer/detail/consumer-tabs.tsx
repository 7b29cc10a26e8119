import { useState, type ComponentType } from 'react';
import { consumerFields } from '#features/config/model/consumer/index.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { ConfigFacts } from '#renderer/features/config/index.ts';
import { ConsumerFaults } from '#renderer/features/fault/index.ts';
import { editConsumer } from '../consumer-actions.tsx';
import { ConsumersSkeleton } from '../list/ConsumersSkeleton.tsx';
import { Playground } from '../playground/Playground.tsx';
import styles from './ConsumerOverview.module.css';
import { ConsumerOverview } from './ConsumerOverview.tsx';
import type { DeliveryRates } from './delivery-rates.ts';
import { useConsumerConfig } from './use-consumer-config.ts';
import { useDeliveryRates } from './use-delivery-rates.ts';

/** One tab of a consumer. It fills the screen below the consumer's bar. */
interface ConsumerTab {
  /** The segment of the URL path after the consumer's name. */
  id: string;
  label: string;
  component: ComponentType<{ consumer: ConsumerSummary; rates: DeliveryRates | null }>;
}

/** The tabs of a consumer, in the order of its bar. To add a tab, add a row here. */
export const consumerTabs: readonly ConsumerTab[] = [
  { id: 'overview', label: 'Overview', component: ConsumerOverview },
  { id: 'by-hand', label: 'Receive', component: ByHandTab },
  { id: 'faults', label: 'Faults', component: ConsumerFaults },
  { id: 'config', label: 'Config', component: ConsumerConfigTab },
];

/** The content of the current tab. */
export function ConsumerTabContent({ consumer, current }: { consumer: ConsumerSummary; current: string }) {
  const rates = useDeliveryRates(consumer);
  const [hasReceived, setReceived] = useState(false);
  if (current === 'by-hand' && !hasReceived) setReceived(true);
  // Receive keeps its deliveries behind the other tabs. With a push consumer it would go on taking messages unseen.
  const kept = hasReceived && consumer.kind === 'pull' ? 'by-hand' : null;
  return consumerTabs
    .filter(({ id }) => id === current || id === kept)
    .map(({ id, component: Content }) => (
      <div key={id} style={{ display: id === current ? 'contents' : 'none' }}>
        <Content consumer={consumer} rates={rates} />
      </div>
    ));
}

/** The tab "Receive" of a consumer. */
function ByHandTab({ consumer: { stream, name } }: { consumer: ConsumerSummary }) {
  return <Playground stream={stream} consumer={name} />;
}

/** Every field of a consumer as the server has it, defaults included. */
function ConsumerConfigTab({ consumer }: { consumer: ConsumerSummary }) {
  const config = useConsumerConfig(consumer);
  if (!config) return <ConsumersSkeleton />;
  const fields = consumerFields.filter((field) => field.of === 'both' || field.of === consumer.kind);
  return (
    <div className={styles.overview}>
      <ConfigFacts
        noun="Consumer"
        config={config}
        fields={consumerFields}
        shown={fields}
        wide={styles.wide}
        edit={
          <ActionButton
            action={editConsumer}
            context={{ stream: consumer.stream, consumer: consumer.name }}
            size="sm"
            words="label"
          />
        }
      />
    </div>
  );
}
