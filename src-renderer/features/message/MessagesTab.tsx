import { useTopic } from '#renderer/host/index.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import styles from './messages.module.css';
import { Messages } from './Messages.tsx';

interface MessagesTabProps {
  stream: string;
  /** The URL path segments after `/messages`. The first one, if any, is the sequence of the message to select. */
  rest: readonly string[];
}

/**
 * The Messages tab of a stream, at `/streams/ORDERS/messages`. `/streams/ORDERS/messages/1686512` also selects that
 * message.
 */
export function MessagesTab({ stream, rest }: MessagesTabProps) {
  const facts = useTopic('message.facts', { stream });
  const wanted = Number(rest[0]);
  const seq = Number.isSafeInteger(wanted) && wanted > 0 ? wanted : null;
  if (facts === undefined) {
    return (
      <div className={styles.loading} aria-label="Loading messages" role="status">
        {Array.from({ length: 12 }, (_, index) => (
          <Skeleton key={index} height={9} width={`${90 - (index % 4) * 10}%`} />
        ))}
      </div>
    );
  }
  if (facts === null) {
    return (
      <EmptyState icon="down" title={`No replica of ${stream} answers`}>
        The nodes that store its messages are down or frozen. Start them on the Cluster screen. You will see the
        messages when the stream has a leader.
      </EmptyState>
    );
  }
  // A recreated stream with the same name gets a new list.
  return <Messages key={facts.created} facts={facts} wanted={seq} />;
}
