import type { LiveExchange, LiveStatus } from '#features/message/model/live.ts';
import { useFreshAnswer } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { count } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Section } from '#renderer/ui/Inspector.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { clockMs, latency } from '#renderer/ui/times.ts';
import styles from './tabs.module.css';

interface RequestsTabProps {
  status: LiveStatus;
  onWatchReplies: (isOn: boolean) => void;
}

/** Requests with their replies and response times. */
export function RequestsTab({ status, onWatchReplies }: RequestsTabProps) {
  const { isWatched, asked, answered, waiting, silent } = status.exchanges;
  // The call fails once the live tail has ended. Ignore that error, because the message list already reports the end.
  const { answer: exchanges } = useFreshAnswer(
    'live.exchanges',
    isWatched ? { id: status.id, count: 100 } : undefined,
    `${asked} ${answered} ${silent}`,
  );
  return (
    <Section>
      <Switch isOn={isWatched} onChange={onWatchReplies}>
        Match requests with replies
      </Switch>
      <p className={styles.foot}>
        {isWatched
          ? `${count(asked)} requests: ${count(answered)} with a reply, ${count(waiting)} waiting, ${count(silent)} without a reply after 30 s.`
          : 'Jetlab then also subscribes to _INBOX.>, where replies go. Replies do not count as received.'}
      </p>
      {isWatched && (
        <ul className={styles.exchanges} aria-label="Requests, newest first">
          {exchanges?.map((exchange) => (
            <li key={exchange.n} className={styles.exchange}>
              <div className="row gap-8">
                <span className="text-3">{clockMs(exchange.at)}</span>
                <span className="grow ellipsis" title={exchange.subject}>
                  {exchange.subject}
                </span>
                <Outcome exchange={exchange} />
              </div>
              <div className={styles.heads}>
                <span title={exchange.head ?? undefined}>{exchange.head ?? `${count(exchange.size)} bytes`}</span>
                {exchange.reply && (
                  <span title={exchange.reply.head ?? undefined}>
                    <Icon name="arrow" size={12} label="reply" />{' '}
                    {exchange.reply.error ?? exchange.reply.head ?? `${count(exchange.reply.size)} bytes`}
                  </span>
                )}
              </div>
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

function Outcome({ exchange: { reply, isSilent, more } }: { exchange: LiveExchange }) {
  if (reply === null)
    return <span className={cx(isSilent ? 'text-down' : 'text-3')}>{isSilent ? 'no reply' : 'waiting'}</span>;
  return (
    <span className={cx(reply.error === null ? 'text-ok' : 'text-down')}>
      {latency(reply.tookMs)}
      {more > 0 && `, ${more} more`}
    </span>
  );
}
