import { createHash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isJetlabError } from '#basics/errors/errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Host } from '#features/contracts.ts';
import { regularFileSize } from '../read-file.ts';
import { entriesIn, nameIn } from '../request/request-files.ts';
import type { SetUpContext } from './context.ts';
import { plainChange } from './set-up-run.ts';

/** The number of bytes that each call of an upload sends. */
const PIECE_BYTES = 512 * 1_024;

interface FirstFile {
  name: string;
  path: string;
  size: number;
}

/**
 * Uploads an object store's initial files from a folder, at the first set-up and again after a file was added or
 * changed. Only missing objects are stored: an existing object is kept, because a program may have written it.
 */
export async function setUpObjects(context: SetUpContext, bucket: string, folder: string): Promise<void> {
  const { host, project, run, access, record } = context;
  const [root, stream] = [join(project.folder, folder), `OBJ_${bucket}`];
  if (!access.mayReadFile(root, [`$O.${bucket}.C.chunk`])) return;
  const source = { file: folder, line: null };
  await run.attempt(source, async () => {
    const files = filesAt(root);
    const listed = JSON.stringify(files.map(({ name, path, size }) => [name, size, statSync(path).mtimeMs]));
    const fingerprint = createHash('sha256').update(listed).digest('hex');
    if (record.contentOf(stream) === fingerprint) return;
    const store = async (): Promise<string> => {
      let [added, other] = [0, 0];
      for (const file of files) {
        try {
          const digest = await storedDigest(host, bucket, file.name);
          if (digest === null) await put(host, bucket, file).then(() => (added += 1));
          else if (digest !== (await digestOf(file.path))) other += 1;
        } catch (error) {
          run.remark(`The files of ${folder} stopped at ${file.name}, after ${formatCountOf(added, 'new object')}.`);
          throw error;
        }
      }
      if (other > 0)
        run.remark(
          `${formatCountOf(other, 'file')} of ${folder} kept another content in ${bucket}. To replace one, use \`jetlab obj put\`.`,
        );
      return added === 0 ? '' : `${formatCountOf(added, 'object')} of ${bucket}`;
    };
    if (await run.offer(plainChange({ kind: 'first files of', name: bucket, does: 'create', ...source }), store))
      record.setContent(stream, fingerprint);
  });
}

/**
 * Lists the files below the folder `root`, without hidden files and symbolic links. If `root` is a file, lists only
 * that file.
 *
 * @throws JetlabError `file-unreadable`
 */
function filesAt(root: string): FirstFile[] {
  if (!statSync(root, { throwIfNoEntry: false })?.isDirectory())
    return [{ name: basename(root), path: root, size: regularFileSize(root) }];
  return entriesIn(root).files.map((path) => ({ name: nameIn(root, path), path, size: regularFileSize(path) }));
}

/** Returns the digest of a stored object; `null` if the store has no such object. */
async function storedDigest(host: Host, bucket: string, name: string): Promise<string | null> {
  try {
    const { digest } = await host.call('object.get', { bucket, name });
    return digest.replace(/^SHA-256=|=+$/g, '');
  } catch (error) {
    if (isJetlabError(error, 'object-not-found')) return null;
    throw error;
  }
}

async function digestOf(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const piece of createReadStream(path) as AsyncIterable<Buffer>) hash.update(piece);
  return hash.digest('base64url');
}

async function put(host: Host, bucket: string, { name, path, size }: FirstFile): Promise<void> {
  const usual = { replaces: 0, chunkSize: null, description: '', headers: {}, metadata: {} };
  const { transfer } = await host.call('object.putBegin', { bucket, name, size, ...usual });
  for await (const piece of createReadStream(path, { highWaterMark: PIECE_BYTES }) as AsyncIterable<Buffer>)
    await host.call('object.putPiece', { transfer, base64: piece.toString('base64') });
  await host.call('object.putEnd', { transfer });
}
