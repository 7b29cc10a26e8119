import type { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { design } from '../contract/design.ts';
import type { DesignFile } from '../model/design.ts';
import { askServer } from './ask-server.ts';
import { assetsOf } from './assets-of.ts';
import { Completions } from './completions.ts';
import type { DesignReader } from './design-reader.ts';

interface DesignParts {
  reader: DesignReader;
  target: Target;
  /** Returns the subject mappings of the target's account, as far as Jetlab knows them. */
  mappings: () => readonly PlannedMapping[];
}

/** Manages the design files, and answers questions about them. */
export function serveDesigns({ reader, target, mappings }: DesignParts): Served<typeof design> {
  const completions = new Completions(reader);
  const { files } = reader;
  let unwatch = (): void => undefined;
  const list: Cell<DesignFile[]> = new Cell(files.list(), {
    // Watch the files while the topic has subscribers, because other programs can edit them.
    onWatched: (isWatched) => {
      unwatch();
      if (!isWatched) return;
      unwatch = files.opened.watch(() => list.set(files.list()));
      list.set(files.list());
    },
  });
  const then = <T>(value: T): T => {
    if (list.isWatched) list.set(files.list());
    return value;
  };
  return serve(design, {
    'design.files': () => list,
    'design.read': ({ id }) => files.read(id),
    'design.save': ({ id, base, edit, more }, { actor }) => then(files.save(id, base, edit, more, actor)),
    'design.open': ({ path }) => then({ id: files.open(path) }),
    'design.rename': ({ id, to }) => {
      files.rename(id, to);
      return then(null);
    },
    'design.remove': ({ id }) => then(files.remove(id)),
    'design.assets': async ({ id }) => assetsOf(await reader.read({ id })),
    'design.complete': async ({ typed }) => ({ subjects: await completions.of(typed) }),
    'design.ask': ({ subject }) => askServer(target, subject, mappings()),
  });
}
