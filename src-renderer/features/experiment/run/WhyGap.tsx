import type { GapStory } from '#broker/experiment/model/experiment.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { length } from '#renderer/ui/times.ts';
import { gapParts } from './format.ts';
import styles from './WhyGap.module.css';

/**
 * Explains the longest period without acks by splitting it into its causes, such as an election. Shows measured times
 * only.
 */
export function WhyGap({ why }: { why: GapStory }) {
  const parts = gapParts(why);
  return (
    <div className={styles.why}>
      <h3>
        <Icon name="info" size={14} />
        Why {length(why.lengthMs)}
      </h3>
      <p>{why.text}</p>
      <div className={styles.bar} aria-hidden="true">
        {parts.map((part, i) => (
          <span key={i} className={styles[part.what]} style={{ flex: part.share }} />
        ))}
      </div>
      <ul className={styles.parts}>
        {parts.map((part, i) => (
          <li key={i}>
            <span className={cx(styles.swatch, styles[part.what])} aria-hidden="true" />
            {part.title}
            <span className={styles.length}>{part.length}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
