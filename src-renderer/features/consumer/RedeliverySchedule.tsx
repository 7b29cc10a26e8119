import { formatLength } from '#basics/text/elapsed.ts';
import { redeliverySchedule, type ConsumerConfig, type Redeliveries } from '#features/config/model/consumer/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import styles from './RedeliverySchedule.module.css';

interface RedeliveryScheduleProps {
  config: ConsumerConfig;
}

const WIDTH = 560;

/** A timeline of a message that is never acked: its deliveries, and when the server gives up. */
export function RedeliverySchedule({ config }: RedeliveryScheduleProps) {
  const schedule = redeliverySchedule(config);
  if (!schedule) return <p>This consumer uses no acks, so it delivers each message only once.</p>;
  const { deliveries, end: last } = schedule;
  const end = last.at;
  // Use a square-root scale, because the first attempts are close together.
  const x = (seconds: number) => 12 + (end > 0 ? Math.sqrt(seconds / end) : 0) * (WIDTH - 60);
  return (
    <figure className={styles.schedule}>
      <svg viewBox={`0 0 ${WIDTH} 58`} width="100%" role="img" aria-label={words(schedule)}>
        <path d={`M12 26H${x(end)}`} className={styles.line} />
        {last.what === 'goes-on' && <path d={`M${x(end)} 26h30`} className={styles.endless} />}
        {deliveries.map(({ attempt, at }, index) => {
          const before = deliveries[index - 1];
          const isRoomy = !before || x(at) - x(before.at) > 34;
          return (
            <g key={attempt} transform={`translate(${x(at)} 0)`}>
              <circle cy="26" r="5" className={cx(attempt === 1 ? styles.first : styles.again)} />
              {isRoomy && (
                <>
                  <text y="13" textAnchor="middle">
                    {attempt}
                  </text>
                  <text y="48" textAnchor={index === 0 ? 'start' : 'middle'} x={index === 0 ? -6 : 0}>
                    {at === 0 ? '0' : `+${formatLength(at / 1e6).replace(/\.0 s$/, ' s')}`}
                  </text>
                </>
              )}
            </g>
          );
        })}
        {last.what === 'gives-up' && (
          <g transform={`translate(${x(end)} 26)`} className={styles.stop}>
            <path d="M-4-4 4 4M4-4-4 4" />
          </g>
        )}
      </svg>
      <figcaption>{words(schedule)}</figcaption>
    </figure>
  );
}

function words({ deliveries, end }: Redeliveries): string {
  const [first] = deliveries;
  if (!first) return '';
  const wait = `Without an ack within ${formatLength(first.wait / 1e6)}, the server delivers the message again`;
  if (end.what === 'goes-on') return `${wait}. It repeats this without end, or for a very long time.`;
  return `${wait}. It stops after ${counted(deliveries.length, 'delivery', 'deliveries')}, ${formatLength(end.at / 1e6)} after the first.`;
}
