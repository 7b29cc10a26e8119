/** What an importer reads at one place of a file. */
export interface Shape {
  /** Whether everything is read here, whatever its type. */
  isWhole: boolean;
  /** Whether a list is read here: always, or beside a single value. */
  list: 'no' | 'yes' | 'may';
  /** The single value that is read here: any text, a number, or one of some words. `null` if only a map is read. */
  scalar: 'text' | 'number' | readonly string[] | null;
  /** The fields that are read of a map. `*` stands for any name. */
  inner: Map<string, Shape>;
}

const STEP = /^(.*?)(\[\]\??)?(?::(.+))?$/;

/**
 * Builds the shape of a file from the paths of the fields that an importer reads, such as `info/title`. `*` is any
 * name, and `**` everything below. `name[]` is a list, and `name[]?` a list or one of its items. A path ends in a text,
 * unless it ends with `:number`, or with words such as `:send|receive`.
 */
export function shapeOf(paths: readonly string[]): Shape {
  const empty = (): Shape => ({ isWhole: false, list: 'no', scalar: null, inner: new Map() });
  const root: Shape = { ...empty(), list: 'may' };
  for (const path of paths) {
    let at = root;
    const steps = path.split('/');
    for (const [index, step] of steps.entries()) {
      if (step === '**') {
        at.isWhole = true;
        break;
      }
      const [, name = '', list, type = 'text'] = STEP.exec(step) ?? [];
      const next = at.inner.get(name) ?? empty();
      at.inner.set(name, next);
      at = next;
      if (list !== undefined) at.list = list === '[]' ? 'yes' : 'may';
      if (index === steps.length - 1) at.scalar = type === 'text' || type === 'number' ? type : type.split('|');
    }
  }
  return root;
}
