import { useState } from 'react';
import { parseBound, useFaultBound } from '#renderer/state/fault-bound.ts';
import { Input } from '#renderer/ui/Input.tsx';
import styles from './faults.module.css';

/**
 * The input for the time after which new faults end automatically. It accepts 1 s to 10 minutes, and cannot be turned
 * off.
 */
export function BoundField({ isDisabled }: { isDisabled: boolean }) {
  const { boundMs, setBound } = useFaultBound();
  const [typed, setTyped] = useState<string | null>(null);
  const isWrong = typed !== null && parseBound(typed) === null;
  return (
    <label className={styles.bound}>
      <span>{isWrong ? '1 to 600 s' : 'Heals by itself after'}</span>
      <Input
        aria-label="Heals by itself after, in seconds"
        aria-invalid={isWrong}
        disabled={isDisabled}
        inputMode="numeric"
        mono
        size="sm"
        unit="s"
        className={styles.boundInput}
        value={typed ?? String(boundMs / 1_000)}
        onChange={(text) => {
          setTyped(text);
          const ms = parseBound(text);
          if (ms !== null) setBound(ms);
        }}
        onBlur={() => setTyped(null)}
      />
    </label>
  );
}
