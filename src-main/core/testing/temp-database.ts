import { join } from 'node:path';
import { openDatabase } from '#platform/workspace/database.ts';
import { tempFolder } from './temp-folder.ts';

/** Opens a new database, which is deleted when the result is disposed. */
export function tempDatabase(): Disposable & { database: ReturnType<typeof openDatabase>['database'] } {
  const folder = tempFolder();
  const { database } = openDatabase(join(folder.path, 'jetlab.db'));
  return {
    database,
    [Symbol.dispose]: () => {
      database.close();
      folder[Symbol.dispose]();
    },
  };
}
