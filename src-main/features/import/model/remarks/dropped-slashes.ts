import type { ReadLine } from '../imported-design.ts';
import { readName } from '../values/read-name.ts';
import { changed, type Remark } from './remark.ts';

const MAX_NAMED = 5;
const RULE =
  'A subject has no empty tokens, so Jetlab drops a slash at the start or the end of a name, and a second one in a row.';

/** Returns one remark for each sheet or file about the names that lose a slash when they become subjects. */
export function droppedSlashes(names: readonly Pick<ReadLine, 'part' | 'line' | 'found' | 'became'>[]): Remark[] {
  const trimmed = names.filter(({ found }) => readName(found).hasEmptyToken);
  return Array.from(
    Map.groupBy(trimmed, ({ part }) => part),
    ([part, all]) => {
      const pairs = [...new Set(all.map(({ found, became }) => `${found} as ${became}`))];
      const more = pairs.length > MAX_NAMED ? ` and ${pairs.length - MAX_NAMED} more` : '';
      return {
        ...changed(`${RULE} The design has ${pairs.slice(0, MAX_NAMED).join(', ')}${more}.`, all[0]?.line),
        part,
      };
    },
  );
}
