import { runTool } from './run-tool.ts';

const FORMAT = '$(CREATED_BY)|$(ORIGIN)|$(CODENAME)|$(REPO_URI)';

/**
 * Returns the URLs of the Debian mirrors in this machine's apt configuration. Leaves out the security and backports
 * archives.
 */
export async function findMirrors(codename: string | null): Promise<string[]> {
  const targets = await runTool('apt-get', ['indextargets', '--format', FORMAT]).catch(() => '');
  const known = mirrorsOfTargets(targets);
  if (known.length > 0 || codename === null) return known;
  // This fallback also works without package lists, which container images usually delete.
  const uris = await runTool('apt-get', ['update', '--print-uris']).catch(() => '');
  return mirrorsOfUris(uris, codename);
}

/** Parses the mirrors from the output of `apt-get indextargets` in the format `FORMAT`. */
export function mirrorsOfTargets(text: string): string[] {
  const found = new Set<string>();
  for (const line of text.split('\n')) {
    const [createdBy, origin, codename = '', uri] = line.trim().split('|');
    if (createdBy !== 'Packages' || origin !== 'Debian' || !uri) continue;
    if (!/-(security|backports)/.test(codename)) found.add(withSlash(uri));
  }
  return [...found];
}

/**
 * Parses the mirrors from `apt-get update --print-uris`, which has lines like
 * `'http://mirror/debian/dists/bookworm/InRelease' … 0`. Third-party repositories use Debian's suite names too. So
 * mirrors that also have `<codename>-updates`, which identifies Debian's own archive, come first.
 */
export function mirrorsOfUris(text: string, codename: string): string[] {
  const bases = (suite: string) =>
    new Set(
      [...text.matchAll(/^'([^']+)\/dists\/([^/']+)\/InRelease'/gm)].filter((m) => m[2] === suite).map((m) => m[1]!),
    );
  const updates = bases(`${codename}-updates`);
  return [...bases(codename)]
    .toSorted((a, b) => Number(updates.has(b)) - Number(updates.has(a)))
    .slice(0, 2)
    .map(withSlash);
}

function withSlash(uri: string): string {
  return uri.endsWith('/') ? uri : `${uri}/`;
}
