import { BrandMark } from '#renderer/ui/BrandMark.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import styles from './Refused.module.css';

interface RefusedProps {
  reason: string;
}

/** The error page that fills the window if the host rejects the window's token as missing or outdated. */
export function Refused({ reason }: RefusedProps) {
  return (
    <main className={styles.page}>
      <BrandMark size={28} />
      <h1 className={styles.title}>This window has no access to Jetlab</h1>
      <p>Jetlab refused the connection: {reason}.</p>
      <p>
        Jetlab has a new address at each start. Open the address that it printed, or run{' '}
        <CopyValue value="npx --no-install jetlab open" label="command" />
        to open a new window.
      </p>
    </main>
  );
}
