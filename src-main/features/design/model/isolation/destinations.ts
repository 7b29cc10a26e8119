import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { mappingShares } from '#basics/subject/transform/mapping.ts';
import { applyTransform, parseTransform, transformImage } from '#basics/subject/transform/transform.ts';
import type { Design, PlannedAccount } from '../document.ts';
import { accountOf } from './accounts.ts';

/** An account and subject where messages arrive, and how they get there. */
export interface Destination {
  account: string;
  subject: string;
  via: 'subject' | 'mapping' | 'import';
}

/**
 * Limits how long a chain of service imports is followed. Chains occur because an account can export a service that it
 * imports from another account.
 */
const MAX_ACCOUNTS = 4;

/**
 * Returns the accounts and subjects that a message reaches if `account` publishes it on `pattern`. The message reaches
 * `account` itself, after its mappings. It also reaches each account with a matching stream import, and each account
 * from which `account` imports the subject as a service.
 */
export function destinationsOf(design: Design, account: string, pattern: string): Destination[] {
  return mapped(design, account, pattern).flatMap((arrival) => [
    arrival,
    ...streamImports(design, arrival),
    ...serviceImports(design, arrival, MAX_ACCOUNTS),
  ]);
}

/**
 * Applies the account's mappings to a pattern. The server maps a message before it checks permissions and looks for
 * receivers.
 */
export function mapped(design: Design, account: string, pattern: string): Destination[] {
  const destinations: Destination[] = [];
  let stays = true;
  for (const mapping of design.mappings) {
    const met = accountOf(design, mapping) === account ? subjectIntersection(pattern, mapping.subject) : null;
    const shares = met === null ? null : mappingShares(mapping);
    if (met === null || shares === null) continue;
    for (const { destination } of shares) {
      const { transform } = destination === null ? { transform: null } : parseTransform(mapping.subject, destination);
      if (transform === null) continue;
      const isPlain = transform.functions.every((fn) => fn.fn === 'literal' || fn.fn === 'wildcard');
      const image = isPlain ? applyTransform(transform, met) : null;
      destinations.push({ account, subject: image ?? transformImage(transform), via: 'mapping' });
    }
    if (isSubset(pattern, mapping.subject) && shares.every((share) => share.subject !== mapping.subject)) stays = false;
  }
  return stays ? [{ account, subject: pattern, via: 'subject' }, ...destinations] : destinations;
}

function streamImports(design: Design, { account, subject }: Destination): Destination[] {
  return (design.accounts ?? []).flatMap((importer) =>
    (importer.imports ?? []).flatMap(({ stream, to, prefix }): Destination[] => {
      if (stream?.account !== account || !isExported(design, importer, 'stream', stream)) return [];
      const met = subjectIntersection(subject, stream.subject);
      if (met === null) return [];
      const local = to === undefined ? met : imported(stream.subject, to, met);
      return [{ account: importer.name, subject: prefix === undefined ? local : `${prefix}.${local}`, via: 'import' }];
    }),
  );
}

function serviceImports(design: Design, { account, subject }: Destination, depth: number): Destination[] {
  const importer = design.accounts?.find((candidate) => candidate.name === account);
  return (importer?.imports ?? []).flatMap(({ service, to }): Destination[] => {
    if (importer === undefined || service === undefined || !isExported(design, importer, 'service', service)) return [];
    const local = to ?? service.subject;
    const met = subjectIntersection(subject, local);
    if (met === null) return [];
    const there = to === undefined ? met : imported(to, service.subject, met);
    const next = mapped(design, service.account, there).map((arrival) => ({ ...arrival, via: 'import' as const }));
    return depth === 0 ? next : next.flatMap((arrival) => [arrival, ...serviceImports(design, arrival, depth - 1)]);
  });
}

function isExported(
  design: Design,
  importer: PlannedAccount,
  kind: 'stream' | 'service',
  { account, subject }: { account: string; subject: string },
): boolean {
  const exporter = design.accounts?.find((candidate) => candidate.name === account);
  return (exporter?.exports ?? []).some((item) => {
    const offered = item[kind];
    const isFor = item.accounts === undefined || item.accounts.includes(importer.name);
    return offered !== undefined && isFor && isSubset(subject, offered);
  });
}

/**
 * Returns the name that a subject has in the account that imports it. In `to`, `$1` or the first `*` is replaced by the
 * token that the first wildcard of `from` matched.
 */
function imported(from: string, to: string, subject: string): string {
  let wildcard = 0;
  const destination = to
    .split('.')
    .map((token) =>
      token === '*' ? `{{wildcard(${(wildcard += 1)})}}` : token.replace(/^\$(\d+)$/, '{{wildcard($1)}}'),
    )
    .join('.');
  const { transform } = parseTransform(from, destination);
  if (transform === null) return to;
  return applyTransform(transform, subject) ?? transformImage(transform);
}
