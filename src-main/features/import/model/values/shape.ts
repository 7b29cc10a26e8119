/** The types of value that an importer accepts at one path of a file. */
export interface Shape {
  /** Whether any value is accepted here, whatever its type. */
  isWhole: boolean;
  /** Whether a list is expected here. `may` accepts either a list or a single value. */
  list: 'no' | 'yes' | 'may';
  /**
   * The scalar that is accepted here: any string, a number, or one of the listed words. `null` if only a map is
   * accepted.
   */
  scalar: 'text' | 'number' | readonly string[] | null;
  /** The fields that are read if the value is a map. `*` stands for any name. */
  inner: Map<string, Shape>;
}

const STEP = /^(.*?)(\[\]\??)?(?::(.+))?$/;

/**
 * Builds the shape of a file from the paths of the fields that an importer reads, such as `info/title`. `*` is any
 * name, and `**` everything below. `name[]` is a list, and `name[]?` a list or a single item. The value at the end of a
 * path is a string, unless the path ends with `:number`, or with the allowed words, such as `:send|receive`.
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
