import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { encodeRecord, hasRecords, readRecords, RECORDS_MAGIC, storedAt } from './archive-records.ts';
import { DATA_FILE } from './backup-folder.ts';
import { frameS2, S2Reader } from './s2-file.ts';

/**
 * Matches the `Nats-Stream-Source` header of a sourced message. Its fields are the origin stream, sequence, filter,
 * transform, subject, and the origin's identity (a hash of its creation time).
 */
const SOURCE_HEADER = /(\r\nNats-Stream-Source: ([^ \r]+)(?: [^ \r]+){4}) [^ \r]+(?=\r\n)/;

/**
 * Edits a stream's backup so that the restored stream does not copy its sources again.
 *
 * Since nats-server 2.15, each sourced message carries the identity of its origin stream: a hash of the origin's
 * creation time. A restore changes that time, so the server would mistake the origin for a new stream. This function
 * removes the identity. The server then trusts the sequence, as it does for messages that older servers have stored.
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
