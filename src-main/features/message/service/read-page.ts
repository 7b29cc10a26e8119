import type { StoredMessage } from './stored-message.ts';
import type { StreamReader } from './stream-reader.ts';

export interface PageRequest {
  stream: string;
  seq: number;
  towards: 'newer' | 'older';
  filter: string | null;
  limit: number;
}

/** A page of messages. It has every matching message with `from <= seq <= to`. */
export interface ReadPage {
  from: number;
  to: number;
  messages: StoredMessage[];
}

/** The first and last sequence that the stream had just before the page was read. */
export interface Bounds {
  first: number;
  last: number;
}

export async function readPage(reader: StreamReader, request: PageRequest, bounds: Bounds): Promise<ReadPage> {
  return request.towards === 'newer' ? readNewer(reader, request, bounds) : readOlder(reader, request, bounds);
}

async function readNewer(reader: StreamReader, request: PageRequest, bounds: Bounds): Promise<ReadPage> {
  const { stream, seq, filter, limit } = request;
  const { messages, isEnd } = await reader.read(stream, seq, filter, limit);
  const lastRead = messages.at(-1)?.seq ?? 0;
  // If there are no more messages, the page covers everything up to the last sequence that was known before the read.
  const to = isEnd || messages.length === 0 ? Math.max(lastRead, bounds.last) : lastRead;
  // If `seq` is past the end of the stream, return an empty range (`to` < `from`). A new message can arrive there at
  // any moment, so the page must not claim that the range has none.
  return { from: seq, to: Math.max(seq - 1, to), messages };
}

/**
 * With a subject filter, a backward read begins by searching a range of `FILTERED_STEP` times the page size, because
 * only some messages match.
 */
const FILTERED_STEP = 8;
const WIDER = 8;
/** The maximum number of reads for one page, enough for a binary search over 2^53 sequences. */
const MAX_TRIES = 80;

/**
 * Reads the page that ends at `seq`. The server can only read forwards, so this searches for a good start sequence,
 * `from`. It lowers `from` until the range up to `seq` has messages, and raises `from` if the range has more than a
 * page. The search keeps two bounds for `from`: starting at `full` gives more than a page, and starting at `empty`
 * gives too few messages.
 */
async function readOlder(reader: StreamReader, request: PageRequest, bounds: Bounds): Promise<ReadPage> {
  const { stream, seq, filter, limit } = request;
  const first = Math.max(1, bounds.first);
  if (seq < first) return { from: 1, to: seq, messages: [] };
  let width = filter === null ? limit : limit * FILTERED_STEP;
  let from = Math.max(first, seq - width + 1);
  let full = first - 1;
  let empty = seq + 1;
  let best: ReadPage | null = null;
  let fullPage: StoredMessage[] = [];
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    const { messages, isEnd } = await reader.read(stream, from, filter, limit);
    const inside = messages.filter((message) => message.seq <= seq);
    const isWhole = isEnd || inside.length < messages.length || (messages.at(-1)?.seq ?? 0) >= seq;
    if (inside.length > 0 && isWhole) {
      best = { from, to: seq, messages: inside };
      // Return the page if it is at least a quarter full, if it reaches the start of the stream, or if the search has
      // already made several reads. Otherwise try a larger range.
      if (inside.length >= limit / 4 || from === first || tries > 2) return best;
      empty = from;
    } else if (inside.length === 0) {
      if (from <= first) return best ?? { from: 1, to: seq, messages: [] };
      empty = from;
    } else {
      full = from;
      fullPage = inside;
    }
    if (full >= first) {
      if (best !== null) return best;
      // The search cannot narrow the range further, so return the page that was read starting at the sequence `full`.
      if (empty - full <= 1) return { from: full, to: seq, messages: fullPage };
      from = Math.floor((full + empty) / 2);
    } else {
      width *= WIDER;
      from = Math.max(first, seq - width + 1);
    }
  }
  return best ?? { from: empty, to: seq, messages: [] };
}
