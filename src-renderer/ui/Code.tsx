import { announce } from './announcer.ts';
import styles from './Code.module.css';
import { copyText } from './copy-text.ts';
import { cx } from './cx.ts';
import { IconButton } from './IconButton.tsx';

interface CodeProps {
  /** The name of the code block, for screen readers and the copy button: "nats CLI command". */
  label: string;
  text: string;
  wrap?: boolean;
}

/** A block of text to read and copy. */
export function Code({ label, text, wrap = false }: CodeProps) {
  const copy = async () => announce((await copyText(text)) ? `Copied ${label}` : 'The clipboard is not available.');
  return (
    <div className={styles.code}>
      <pre tabIndex={0} aria-label={label} role="region" className={cx(wrap && styles.wrap)}>
        {wrap ? words(text) : text}
      </pre>
      <span className={styles.copy}>
        <IconButton icon="copy" label={`Copy ${label}`} size="sm" onPress={() => void copy()} />
      </span>
    </div>
  );
}

/**
 * Wraps each word, and each URL of a comma-separated list, in a span that stays on one line. Browsers would otherwise
 * break an option such as `--max-age` after a hyphen.
 */
function words(text: string) {
  return text.split(/(?<=[\s,])(?=\S)|(?<=\S)(?=\s)/).map((part, index) =>
    part.trim() === '' ? (
      part
    ) : (
      <span key={index} className={styles.word}>
        {part}
      </span>
    ),
  );
}
