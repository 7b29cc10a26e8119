import type { ReactNode } from 'react';
import { ActionButton } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyScreen } from '#renderer/ui/EmptyScreen.tsx';
import { newConsumer } from './consumer-actions.tsx';
import { ConsumersSkeleton } from './list/ConsumersSkeleton.tsx';
import { ConsumerTable } from './list/ConsumerTable.tsx';

const PREVIEW = [
  ['Consumer', 'Stream', 'Pending', 'In flight', 'Redelivered', 'Last ack'],
  ['mailer', 'EMAILS', '17', '4', '0', '1 s ago'],
  ['bookkeeping', 'INVOICES', '2,310', '100', '12', '4 min ago'],
];

/**
 * Lists the consumers of all streams, those with the most severe problems first. `bar` is the title bar above the list.
 */
export function ConsumersScreen({ bar }: { bar: ReactNode }) {
  const consumers = useTopic('consumer.list', { stream: null });
  return (
    <div className="fill-column">
      {bar}
      {!consumers && <ConsumersSkeleton />}
      {consumers?.length === 0 && (
        <EmptyScreen icon="users" title="This cluster has no consumers" preview={PREVIEW} actions={<FirstConsumer />}>
          A consumer delivers the messages of one stream and remembers its position.
        </EmptyScreen>
      )}
      {consumers && consumers.length > 0 && <ConsumerTable label="Consumers" consumers={consumers} withStream />}
    </div>
  );
}

/**
 * The button that creates a consumer on the first stream that is not a bucket. Without such a stream, it opens the
 * Streams screen.
 */
function FirstConsumer() {
  const stream = useTopic('stream.list', null)?.find(({ name }) => !/^(KV|OBJ)_/.test(name))?.name;
  if (stream === undefined) return <Button onPress={() => navigate('/streams')}>Create a stream first</Button>;
  return <ActionButton action={newConsumer} context={{ stream }} variant="primary" withIcon={false} />;
}
