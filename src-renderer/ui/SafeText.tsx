import { visibleParts } from '#basics/text/visible-text.ts';
import { cx } from './cx.ts';
import styles from './SafeText.module.css';

interface SafeTextProps {
  /** Text from outside Jetlab: a subject, a header, a key, a payload. */
  text: string;
  className?: string | undefined;
}

/**
 * Renders untrusted text, such as a subject or header. Invisible, control and direction-changing characters are
 * replaced by their names.
 */
export function SafeText({ text, className }: SafeTextProps) {
  const parts = visibleParts(text);
  return (
    <bdi className={cx(styles.text, className)}>
      {parts.map((part, index) =>
        part.kind === 'text' ? (
          part.text
        ) : (
          <span key={index} className={styles.hidden} title={part.name}>
            {part.label}
          </span>
        ),
      )}
    </bdi>
  );
}
