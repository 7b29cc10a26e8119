import type { InputOf } from '#features/contracts.ts';
import { count } from '#renderer/ui/figures.ts';

type To = InputOf<'consumer.reset'>['to'];

/**
 * Parses the position to which a consumer is reset. Returns an error text if the typed sequence or time is not valid.
 *
 * @param lastSeq of the stream, if it is known
 */
export function readReset(
  at: To['at'],
  sequence: string,
  time: string,
  lastSeq = Infinity,
): { to: To } | { error: string } {
  switch (at) {
    case 'first':
      return { to: { at } };
    case 'sequence': {
      const value = Number(sequence.replace(/[,\s]/g, ''));
      if (sequence.trim() === '' || !Number.isSafeInteger(value) || value < 1)
        return { error: `“${sequence}” is not a valid sequence. Enter a whole number, 1 or higher.` };
      if (value > lastSeq + 1)
        return {
          error: `The consumer would skip messages that have not come yet. Enter ${count(lastSeq + 1)} or less.`,
        };
      return { to: { at, sequence: value } };
    }
    case 'time': {
      const moment = new Date(time);
      if (time === '' || Number.isNaN(moment.getTime())) return { error: 'Choose a date and a time.' };
      return { to: { at, time: moment.toISOString() } };
    }
  }
}
