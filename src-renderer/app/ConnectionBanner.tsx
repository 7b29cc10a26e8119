import type { Connection } from '#renderer/host/index.ts';
import { QUIET_MS, useNow, useQuietSince } from '#renderer/state/now.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { ago, clock } from '#renderer/ui/times.ts';
import { useLongWait } from '#renderer/ui/use-long-wait.ts';
import styles from './ConnectionBanner.module.css';

interface ConnectionBannerProps {
  connection: Connection;
}

/** A banner that warns that the data on screen is out of date while the host cannot be reached. */
export function ConnectionBanner({ connection }: ConnectionBannerProps) {
  if (connection.at === 'open') return <QuietNote />;
  if (connection.at === 'refused') return null;
  if (connection.at === 'connecting') return <ConnectingNote />;
  return (
    <div role="status" className={cx(styles.banner, styles.lost)}>
      <Icon name="plug" size={14} />
      <span>
        <b>The connection to Jetlab’s host was lost at {clock(connection.since)}.</b> This window shows data from that
        time. Actions are off. <NextTry at={connection.retryAt} />
      </span>
    </div>
  );
}

/**
 * The note that the window is connecting. It appears only after a delay, because during a normal start it would push
 * the screen down for a moment.
 */
function ConnectingNote() {
  const isLate = useLongWait(QUIET_MS);
  if (!isLate) return null;
  return (
    <div role="status" className={styles.banner}>
      <Icon name="waiting-arc" size={14} />
      <span>Connecting to Jetlab’s host.</span>
    </div>
  );
}

/** The note shown while the host is connected but its data arrives late, for example on a busy machine. */
function QuietNote() {
  const now = useNow();
  const newsAt = useQuietSince();
  if (newsAt === null) return null;
  return (
    <div role="status" className={cx(styles.banner, styles.floating)}>
      <Icon name="waiting-arc" size={14} />
      <span>
        Last news from Jetlab’s host {ago(newsAt, now)}. This window shows the state at {clock(newsAt)}.
      </span>
    </div>
  );
}

function NextTry({ at }: { at: number }) {
  const now = useNow(500);
  const seconds = Math.ceil((at - now) / 1_000);
  return <>{seconds > 0 ? `Next try in ${seconds} s.` : 'Trying again.'}</>;
}
