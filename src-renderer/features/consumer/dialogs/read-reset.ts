import type { InputOf } from '#features/contracts.ts';

type To = InputOf<'consumer.reset'>['to'];

/**
 * Parses the position to which a consumer is reset. Returns an error text if the typed sequence or time is not valid.
 */
export function readReset(at: To['at'], sequence: string, time: string): { to: To } | { error: string } {
  switch (at) {
    case 'first':
      return { to: { at } };
    case 'sequence': {
      const value = Number(sequence.replace(/[,\s]/g, ''));
      if (sequence.trim() === '' || !Number.isSafeInteger(value) || value < 1)
        return { error: `“${sequence}” is not a valid sequence. Enter a whole number, 1 or higher.` };
      return { to: { at, sequence: value } };
    }
    case 'time': {
      const moment = new Date(time);
      if (time === '' || Number.isNaN(moment.getTime())) return { error: 'Choose a date and a time.' };
      return { to: { at, time: moment.toISOString() } };
    }
  }
}
