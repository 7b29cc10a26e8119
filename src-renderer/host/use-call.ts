import type { ErrorData } from '#basics/errors/errors.ts';
import type { CommandName, InputOf, OutputOf } from '#features/contracts.ts';
import { useHost } from './HostContext.tsx';
import { useWork } from './use-work.ts';

interface CallState<K extends CommandName> {
  /** Calls the command and resolves with its output. If the call fails, resolves with `undefined` and sets `error`. */
  call: (input: InputOf<K>) => Promise<OutputOf<K> | undefined>;
  isBusy: boolean;
  error: ErrorData | null;
  clearError: () => void;
}

/** Calls a command, and tracks the state of the call for a form. */
export function useCall<K extends CommandName>(name: K): CallState<K> {
  const host = useHost();
  const { isBusy, error, setError, run } = useWork(name);
  return { isBusy, error, clearError: () => setError(null), call: (input) => run(() => host.call(name, input)) };
}
