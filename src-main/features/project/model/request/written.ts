import { z } from 'zod';
import { parseDuration, toMillis } from '#basics/text/duration.ts';

/** A duration with its unit, such as `500ms`. It is parsed to milliseconds. */
export const WrittenDuration = z
  .string()
  .regex(
    /^\d+(\.\d+)?(ms|s|m|h)$/,
    'write a duration with its unit, such as 500ms, 10s or 2m. Use one of ms, s, m and h',
  )
  .transform((text) => toMillis(parseDuration(text)))
  .describe('a length of time with its unit: 500ms, 10s, 2m');

/**
 * A string that may also be written as a number or boolean without quotes, as in `port: 8080`. The YAML reader keeps
 * the characters as they are written.
 */
export const WrittenText = z.string().meta({ type: ['string', 'number', 'boolean'] });
