import { useEffect, useState } from 'react';

/**
 * Debounces a value: returns a new one only after it has not changed for `ms`. Use it for slow work that need not run
 * on every edit.
 */
export function useSettled<T>(value: T, ms: number): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    if (ms === 0) return undefined;
    const timer = setTimeout(() => setSettled(value), ms);
    return () => clearTimeout(timer);
  }, [value, ms]);
  return ms === 0 ? value : settled;
}
