import { isJetlabError } from '#basics/errors/errors.ts';
import { parseDuration, writeDuration } from '#basics/text/duration.ts';
import { isKeep } from '../document.ts';
import { readNumber } from './read-number.ts';

const WORDS: readonly (readonly [keep: string, pattern: RegExp])[] = [
  ['forever', /^(?:-1|for ?ever|unlimited|infinite|permanent(?:ly)?|never deleted|no limit|without end)$/],
  ['last', /^(?:(?:only )?(?:the )?(?:last|latest|newest)(?: (?:one|value|message|state|only))*|compact(?:ed)?)$/],
  ['done', /^(?:until |when |till )?(?:it is |it was )?(?:done|processed|acked|consumed|handled)$/],
];
const UNIT = /\s*\b(?=([smhdwy]))(?:sec(?:ond)?s?|min(?:ute)?s?|h(?:ou)?rs?|days?|weeks?|y(?:ea)?rs?|.)\b[\s,]*/g;
/** `6M` and `1y6m` are months to a person, and minutes to NATS. */
const MONTHS_OR_MINUTES = /^[\d.]+ ?M$|^\d+ ?[yY] ?\d+ ?[mM]$/;

/** Reads a retention as people write it: `90 days`, `1 year`, `latest only`. `null` if the text is not a retention. */
export function readKeep(text: string): string | null {
  if (MONTHS_OR_MINUTES.test(text.trim())) return null;
  const plain = text.trim().toLowerCase();
  const word = WORDS.find(([, pattern]) => pattern.test(plain))?.[0];
  const short = withoutIso(plain)
    .replaceAll(/\d[\d.]*(?:[,'’ ][\d.]+)+/g, (number) => String(readNumber(number)))
    .replace(/^(\d+) ?months?$/, (_, months: string) => `${Number(months) * 30}d`)
    .replaceAll(/(?<=\d)(?=[a-z])/g, ' ')
    .replaceAll(UNIT, '$1')
    .replaceAll(' ', '');
  if (word !== undefined || !isKeep(short)) return word ?? null;
  if (!/^\d/.test(short)) return short;
  try {
    const duration = parseDuration(short);
    // Rewrite milliseconds, such as Kafka's `604800000 ms`, in larger units.
    return short.endsWith('ms') ? writeDuration(duration) : short;
  } catch (error) {
    // The duration is longer than a server can store.
    if (isJetlabError(error, 'invalid-config')) return null;
    throw error;
  }
}

/** Converts ISO 8601 durations such as `P7D` and `PT1H30M` to `7d` and `1h30m`. */
function withoutIso(text: string): string {
  const [, days, time] = /^p((?:\d+[ymwd])*)(?:t((?:\d+[hms])+))?$/.exec(text) ?? [];
  if (days === undefined) return text;
  return days.replace(/(\d+)m/, (_, months: string) => `${Number(months) * 30}d`) + (time ?? '');
}
