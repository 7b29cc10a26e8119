import type { ErrorData } from '#basics/errors/errors.ts';
import type { InputOf } from '#features/contracts.ts';
import type { Losses } from '#features/stream/model/stream.ts';
import { useAnswer } from '#renderer/host/index.ts';

/** What deleting, purging or sealing a stream would remove. `losses` is `null` until the host has answered. */
export function useLosses(
  name: string,
  what: InputOf<'stream.losses'>['what'] | null,
): { losses: Losses | null; error: ErrorData | null } {
  const asked = what === null ? undefined : { name, what };
  const { answer, error, isCurrent } = useAnswer('stream.losses', asked, { quietMs: 250 });
  return isCurrent && asked ? { losses: answer, error } : { losses: null, error: null };
}
