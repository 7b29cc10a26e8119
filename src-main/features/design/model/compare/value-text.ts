import { valueInFile } from '../text/print.ts';

/** Formats a configuration value for display on one line. Durations are written as in a design: `30d`. */
export function valueText(field: string, value: unknown): string {
  if (value === null || value === undefined) return 'not set';
  const written = valueInFile(field, value);
  return typeof written === 'string' ? written : JSON.stringify(written);
}
