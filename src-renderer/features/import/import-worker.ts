import { toErrorData } from '#basics/errors/to-error-data.ts';
import { importFiles, opensAsDesign } from '#features/import/model/files/files.ts';
import type { ImportAnswer, ImportAsk } from './read-given.ts';

/*
 * A worker that reads files for an import, so that a large file does not block the page. Only this worker loads the
 * readers of all file formats.
 */

addEventListener('message', ({ data }: MessageEvent<ImportAsk>) => void answer(data));

async function answer({ ask, name, files, only, columns, isOpening }: ImportAsk): Promise<void> {
  const notify = (message: ImportAnswer): void => postMessage(message);
  try {
    if (isOpening && opensAsDesign(files)) notify({ ask, is: 'design' });
    else notify({ ask, is: 'read', result: await importFiles(files, name, only, columns) });
  } catch (error) {
    notify({ ask, is: 'failed', error: toErrorData(error, 'design') });
  }
}
