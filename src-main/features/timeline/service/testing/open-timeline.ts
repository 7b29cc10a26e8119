import { join } from 'node:path';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openDatabase } from '#platform/workspace/database.ts';
import { causeOf } from '../../model/cause.ts';
import { Recorder } from '../recorder.ts';
import { TimelineStore } from '../timeline-store.ts';

/** An empty timeline in its own database. */
export function openTimeline(): { store: TimelineStore; recorder: Recorder; close(): void } {
  const folder = tempFolder();
  const { database } = openDatabase(join(folder.path, 'jetlab.db'));
  const store = new TimelineStore(database);
  const close = () => {
    database.close();
    folder[Symbol.dispose]();
  };
  return { store, recorder: new Recorder(store, causeOf), close };
}
