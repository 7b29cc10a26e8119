interface Used {
  isWhole: boolean;
  inner: Map<string, Used>;
}

const MAX_NAMED = 25;

/**
 * A remark about the fields of a file that its importer ignores; `null` if there are none.
 *
 * @param used paths of the fields that it reads, such as `info/title`. `*` is any name, and `**` everything below. List
 * indexes are not part of a path
 * @param found further unused fields that the importer has found itself
 */
export function unusedFields(
  documents: readonly unknown[],
  used: readonly string[],
  found: readonly string[] = [],
): string | null {
  const known = usedTree(used);
  const others = new Set(found);
  for (const document of documents) collect(document, known, '', others);
  if (others.size === 0) return null;
  const more = others.size > MAX_NAMED ? ` and ${others.size - MAX_NAMED} more` : '';
  return `Jetlab left out these fields: ${[...others].slice(0, MAX_NAMED).join(', ')}${more}.`;
}

function usedTree(paths: readonly string[]): Used {
  const root: Used = { isWhole: false, inner: new Map() };
  for (const path of paths) {
    let at = root;
    for (const part of path.split('/')) {
      if (part === '**') {
        at.isWhole = true;
        break;
      }
      const next: Used = at.inner.get(part) ?? { isWhole: false, inner: new Map() };
      at.inner.set(part, next);
      at = next;
    }
  }
  return root;
}

function collect(value: unknown, known: Used, path: string, others: Set<string>): void {
  if (known.isWhole || value === null || typeof value !== 'object') return;
  if (Array.isArray(value)) {
    for (const item of value) collect(item, known, path, others);
    return;
  }
  for (const [key, inner] of Object.entries(value)) {
    const own = known.inner.get(key);
    const next = own ?? known.inner.get('*');
    // If the key is a user-chosen name, such as a channel's id, write `*` for it in the path. One remark then covers
    // the same field under all such names.
    const fieldPath = `${path}${own === undefined && next !== undefined ? '*' : key}`;
    if (next === undefined) others.add(fieldPath);
    else collect(inner, next, `${fieldPath}.`, others);
  }
}
