import type { ConnectionColour } from '#basics/nats/connection.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from './TargetDot.module.css';

/** A dot in the colour that the user gave a connection, shown beside its name. */
export function TargetDot({ colour }: { colour: ConnectionColour | null }) {
  return (
    <span className={styles.dot} data-colour={colour ?? undefined}>
      <Icon name="plug" size={14} />
    </span>
  );
}
