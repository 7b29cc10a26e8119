import type { Remark } from './remark.ts';
import { isAboutFields } from './unused-fields.ts';

/** Matches a report entry about a command or a resource that would add a stream, a consumer or a bucket. */
const OF_ASSET =
  /^(?:nats \w+ add\b|(?:Stream|Consumer|KeyValue|ObjectStore)[ .]|jetstream_\w+|consumers?(?: (?:of )?\S+)?\. )/;
/** Matches a remark that streams or consumers are missing. */
const LACKS_ASSETS = /lacks what it adds|are missing\.|which the file lacks|that the design lacks\./;
/**
 * Matches the remark that Jetlab assumes a command runs. In a script with conditions, most commands get this remark.
 */
const AS_RUN = /takes (?:it|every task|the text of \S+) as run\.$/;

/**
 * The sort rank of an entry in the import's report; 0 is the most serious, and means that a whole stream or consumer is
 * missing. Ignored fields come late, because there are often many, such as all the other options of a server.
 */
export function rankOf(entry: { kind: Remark['kind'] | 'taken'; text: string }): number {
  const { kind, text } = entry;
  if (kind === 'assumed') return AS_RUN.test(text) ? 3 : 1;
  if (kind === 'left out') return OF_ASSET.test(text) || LACKS_ASSETS.test(text) ? 0 : isAboutFields(entry) ? 4 : 2;
  return kind === 'changed' ? 5 : 6;
}
