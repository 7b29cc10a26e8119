import { posix } from 'node:path';
import { FEATURE_ORDER, IMPORT_RULES, OPTIONAL_FEATURES } from './import-rules.ts';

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
  if (to === null || to === from || /^src-\w+\/features\/[^/]+$|^e2e\//.test(file)) return null;
  if (file.startsWith('src-main/platform/')) return 'the platform knows no feature';
  if (to in OPTIONAL_FEATURES) {
    if (!OPTIONAL_FEATURES[from ?? '']?.includes(to)) return `it does not build on the optional feature ${to}`;
  } else if (imported.startsWith('src-renderer/') && to !== 'files' && !imported.endsWith('/index.ts')) {
    return 'another feature of the window is imported by its index.ts';
  }
  if (from === null || file.startsWith('src-renderer/')) return null;
  const at = FEATURE_ORDER.indexOf(to);
  return at !== -1 && at < FEATURE_ORDER.indexOf(from) ? null : `${to} is not before ${from} in FEATURE_ORDER`;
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

function featureOf(path: string): string | null {
  return /^src-\w+\/features\/([^/]+)\//.exec(path)?.[1] ?? null;
}
