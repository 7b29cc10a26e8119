import { tarEntries } from '#basics/bytes/tar.ts';
import { lossyText } from '#basics/text/file-text.ts';
import { unpackS2, varintAt } from './s2.ts';

/** The magic string at the start of archives from newer servers. */
const RECORDS = 'NATSARC1';

interface Entry {
  name: string;
  bytes: Uint8Array;
}

/**
 * Reads the consumers from a backup's stream.tar.s2, as a second YAML document to append to its backup.json. `null` if
 * the archive cannot be read.
 */
export function archivedConsumers(bytes: Uint8Array): string | null {
  try {
    const archive = unpackS2(bytes);
    const isRecords = lossyText(archive.subarray(0, RECORDS.length)) === RECORDS;
    const consumers: unknown[] = [];
    for (const { name, bytes: file } of isRecords ? records(archive) : tarFiles(archive)) {
      if (!/^(?:consumers\/[^/]+|obs\/[^/]+\/meta\.inf)$/.test(name)) continue;
      const { Created: _created, Name: _name, ...consumer } = JSON.parse(lossyText(file)) as Record<string, unknown>;
      consumers.push(consumer);
    }
    return `---\n${JSON.stringify(consumers, null, 2)}`;
  } catch {
    return null;
  }
}

/**
 * Reads the records of a `NATSARC1` archive, up to the first message. Each record starts with five varints (name
 * length, time, sequence, header length, data length), followed by the name, headers and data.
 */
function* records(archive: Uint8Array): Generator<Entry> {
  for (let at = RECORDS.length; at < archive.length;) {
    const heads: number[] = [];
    while (heads.length < 5) {
      const { value, next } = varintAt(archive, at);
      heads.push(value);
      at = next;
    }
    const [name = 0, , sequence = 0, headers = 0, data = 0] = heads;
    // Stop at the first message, or at the end of the archive.
    if (name === 0 || sequence > 0) return;
    const from = at + name + headers;
    yield { name: lossyText(archive.subarray(at, at + name)), bytes: archive.subarray(from, from + data) };
    at = from + data;
  }
}

function* tarFiles(archive: Uint8Array): Generator<Entry> {
  for (const entry of tarEntries(archive)) if (entry.size !== null && entry.type !== 'x') yield entry;
}
