import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  encodeRecord,
  hasRecords,
  readRecords,
  RECORDS_MAGIC,
  storedAt,
} from '#features/stream/service/snapshot/archive-records.ts';
import { DATA_FILE } from '#features/stream/service/snapshot/backup-folder.ts';
import { frameS2, S2Reader } from '#features/stream/service/snapshot/s2-file.ts';

/** The header of a sourced message: origin, sequence, filter, transform, subject, and the origin's identity. */
const SOURCE_HEADER = /(\r\nNats-Stream-Source: ([^ \r]+)(?: [^ \r]+){4}) [^ \r]+(?=\r\n)/;

/**
 * Removes the origin's identity from the sourced messages in a stream's backup, so that the restored stream does not
 * copy its origins again. Since 2.15, each sourced message carries that identity, a hash of the origin's creation time.
 * A restore changes the creation time, so the server would mistake the origin for a new stream. Without an identity,
 * the server trusts the sequence, as it does for messages that older servers have stored.
 *
 * @param createdAt when each origin was created. A message stored before that time came from a former stream of that
 * name, so it keeps its identity.
 */
export async function keepSourcePositions(folder: string, createdAt: ReadonlyMap<string, number>): Promise<void> {
  const path = join(folder, DATA_FILE);
  const rewritten = `${path}.new`;
  {
    await using archive = new S2Reader(path);
    if (!(await hasRecords(archive))) return;
    await writeFile(rewritten, frameS2(withoutIdentities(archive, createdAt)), { mode: 0o600 });
  }
  await rename(rewritten, path);
}

async function* withoutIdentities(archive: S2Reader, createdAt: ReadonlyMap<string, number>): AsyncGenerator<Buffer> {
  yield RECORDS_MAGIC;
  for await (const record of readRecords(archive)) {
    const headers = record.headers.toString('latin1').replace(SOURCE_HEADER, (whole, kept: string, origin: string) => {
      const created = createdAt.get(Buffer.from(origin, 'latin1').toString()) ?? 0;
      return storedAt(record) < created ? whole : kept;
    });
    yield encodeRecord({ ...record, headers: Buffer.from(headers, 'latin1') });
  }
}
