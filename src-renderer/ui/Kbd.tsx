import styles from './Kbd.module.css';

interface KbdProps {
  children: string;
}

/** Shows the name of one keyboard key. */
export function Kbd({ children }: KbdProps) {
  return <kbd className={styles.kbd}>{children}</kbd>;
}

interface KeysProps {
  /** Key names separated by spaces: `Ctrl K`. */
  keys: string;
}

/** A combination of keys. */
export function Keys({ keys }: KeysProps) {
  return (
    <span className={styles.keys}>
      {keys.split(' ').map((key) => (
        <Kbd key={key}>{key}</Kbd>
      ))}
    </span>
  );
}
