import { ActionButton } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { newConsumer } from './consumer-actions.tsx';
import { ConsumerDetail } from './detail/ConsumerDetail.tsx';
import { ConsumersSkeleton } from './list/ConsumersSkeleton.tsx';
import { ConsumerTable } from './list/ConsumerTable.tsx';

interface ConsumersOfStreamProps {
  stream: string;
  /** The remaining segments of the URL path: the consumer's name, then the id of its tab. */
  rest: readonly string[];
}

/** The tab "Consumers" of a stream: the list, or a single consumer. */
export function ConsumersOfStream({ stream, rest }: ConsumersOfStreamProps) {
  const [name, tab] = rest;
  const consumers = useTopic('consumer.list', { stream });
  if (name !== undefined)
    return (
      <ConsumerDetail
        key={name}
        stream={stream}
        name={name}
        tab={tab ?? 'overview'}
        consumer={consumers?.find((consumer) => consumer.name === name)}
        isKnown={consumers !== undefined}
      />
    );
  if (!consumers) return <ConsumersSkeleton />;
  if (consumers.length === 0)
    return (
      <div className="alone grow">
        <EmptyState
          icon="users"
          title={`${stream} has no consumers`}
          actions={
            <ActionButton
              action={newConsumer}
              context={{ stream }}
              variant="primary"
              words="label"
              withIcon={false}
              {...pointMark('consumers.new')}
            />
          }
        >
          The stream stores messages, but delivers them to nobody. Create a consumer to deliver them; it remembers its
          position in the stream.
        </EmptyState>
      </div>
    );
  return (
    <ConsumerTable
      label={`Consumers of ${stream}`}
      consumers={consumers}
      withStream={false}
      actions={
        <ActionButton
          action={newConsumer}
          context={{ stream }}
          size="sm"
          words="label"
          {...pointMark('consumers.new')}
        />
      }
    />
  );
}
