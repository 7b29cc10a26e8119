import type { ErrorData } from '#basics/errors/errors.ts';
import type { MessageDetail } from '#features/message/model/message.ts';
import { useAnswer } from '#renderer/host/index.ts';

export type Loaded = { at: 'waiting' } | { at: 'ready'; message: MessageDetail } | { at: 'refused'; error: ErrorData };

/** Loads one message, and again if `again` changes. */
export function useMessage(stream: string, seq: number, again?: number): Loaded {
  const { answer, error } = useAnswer('message.get', { stream, seq }, { again });
  if (answer) return { at: 'ready', message: answer };
  return error ? { at: 'refused', error } : { at: 'waiting' };
}
