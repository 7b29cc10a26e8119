import { tokensOf } from './code-tokens.ts';
import { cx } from './cx.ts';
import styles from './MarkedCode.module.css';

interface MarkedCodeProps {
  /** The accessible name of the code block: "nats CLI command". */
  label: string;
  text: string;
  /** The zero-based indexes of the changed lines, which are marked with a bar. */
  marked: ReadonlySet<number>;
}

/** A block of code in which changed lines are marked with a bar. */
export function MarkedCode({ label, text, marked }: MarkedCodeProps) {
  return (
    <pre tabIndex={0} role="region" aria-label={label} className={styles.code}>
      {text.split('\n').map((line, index) => (
        <span key={index} className={cx(styles.line, marked.has(index) && styles.marked)}>
          {tokensOf(line).map((token, at) => (
            <span key={at} className={cx(token.kind !== 'plain' && styles[token.kind])}>
              {token.text}
            </span>
          ))}
          {'\n'}
        </span>
      ))}
    </pre>
  );
}
