import { serve, type Served } from '#platform/rpc/serve.ts';
import { rename } from '../../contract/rename.ts';
import type { Renamer } from './renamer.ts';

export function serveRename(renamer: Renamer): Served<typeof rename> {
  return serve(rename, {
    'rename.plan': (renaming) => renamer.plan(renaming),
    'rename.users': ({ seconds, ...renaming }) => renamer.users(renaming, seconds * 1_000),
    'rename.apply': ({ phase, anyway, ...renaming }, { actor }) =>
      renamer.apply(renaming, phase, { by: actor, anyway }),
  });
}
