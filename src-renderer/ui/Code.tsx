import { announce } from './announcer.ts';
import styles from './Code.module.css';
import { copyText } from './copy-text.ts';
import { cx } from './cx.ts';
import { IconButton } from './IconButton.tsx';

interface CodeProps {
  /** Names the text: "nats CLI command". */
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

/** Keeps each word, and each URL of a list, on one line: browsers would break an option after its hyphens. */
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
