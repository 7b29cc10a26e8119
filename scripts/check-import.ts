import { posix } from 'node:path';
import { IMPORT_RULES, OPTIONAL_FEATURES, SERVICE_ORDER } from './import-rules.ts';

/**
 * Returns why `file` may not import `imported`, or `null` if it may. Both are paths from the root of the checkout;
 * `imported` can also be `npm:NAME` or `node:NAME`.
 */
export function checkImport(file: string, imported: string): string | null {
  const row = rowOf(file);
  if (row === undefined) return 'the file has no row in import-rules.ts';
  if (rowOf(imported) !== row && !matches(imported, row.may)) return 'its row in import-rules.ts does not allow it';
  if (imported.includes('/testing/') && !file.startsWith('e2e/')) return 'only tests import from testing/';

  const from = featureOf(file);
  const to = featureOf(imported);
  if (to === null || to.name === from?.name || /^src-\w+\/features\/[^/]+$|^e2e\//.test(file)) return null;
  if (OPTIONAL_FEATURES.includes(to.name)) return `only the lists in features/ import ${to.name}`;
  if (imported.startsWith('src-renderer/') && to.name !== 'files' && !imported.endsWith('/index.ts'))
    return 'another feature of the window is imported by its index.ts';
  if (from?.layer === 'service' && to.layer === 'service') {
    const order = SERVICE_ORDER.flat();
    const at = order.indexOf(to.name);
    if (at === -1 || at > order.indexOf(from.name)) return `${to.name} is not before ${from.name} in SERVICE_ORDER`;
  }
  return null;
}

const rows = new Map<string, (typeof IMPORT_RULES)[number] | undefined>();

function rowOf(file: string) {
  if (!rows.has(file))
    rows.set(
      file,
      IMPORT_RULES.find(({ files }) => matches(file, files)),
    );
  return rows.get(file);
}

function matches(path: string, globs: readonly string[]): boolean {
  // Turns `npm:NAME` into a path, because `**` must be a whole segment of a glob.
  const asPath = (text: string): string => text.replace(':', '/');
  return globs.some((glob) => posix.matchesGlob(asPath(path), asPath(glob)));
}

function featureOf(path: string): { name: string; layer: string } | null {
  const [, name, layer = ''] = /^src-\w+\/features\/([^/]+)\/([^/]+)/.exec(path) ?? [];
  return name === undefined ? null : { name, layer };
}
