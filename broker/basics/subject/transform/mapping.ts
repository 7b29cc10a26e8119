import { isSubset, subjectsCollide } from '../subject.ts';
import { applyTransform, parseTransform, transformImage, type Transform } from './transform.ts';

/** A subject mapping of an account, as in the server's configuration. */
export interface AccountMapping {
  subject: string;
  to: readonly { subject: string; weight?: number | undefined; cluster?: string | undefined }[];
}

/** One destination of a mapped subject, with its share of the messages. */
export interface MappedTo {
  /** `null`: the server drops the message. */
  subject: string | null;
  /** The share of the messages, in percent. */
  share: number;
  /**
   * The destination as written in the configuration. `null` for the remaining share of the messages, which the server
   * adds when the weights sum to less than 100.
   */
  destination: string | null;
}

/**
 * Returns the percentage of messages that each destination of a mapping gets, as the server computes it
 * (server/accounts.go, AddWeightedMappings). If the weights add up to less than 100, the remaining messages keep their
 * original subject. If the original subject is itself a destination, the server drops them instead. Ignores
 * destinations of other clusters. `null` if the server refuses the weights.
 */
export function mappingShares(mapping: AccountMapping, cluster: string | null = null): MappedTo[] | null {
  const own = mapping.to.filter((target) => target.cluster !== undefined && target.cluster === cluster);
  const targets = own.length > 0 ? own : mapping.to.filter((target) => target.cluster === undefined);
  const sum = targets.reduce((total, target) => total + weightOf(target), 0);
  if (sum > 100 || targets.some((target) => weightOf(target) > 100 || weightOf(target) < 0)) return null;
  const shares: MappedTo[] = targets.map((target) => ({
    subject: target.subject,
    share: weightOf(target),
    destination: target.subject,
  }));
  const isItself = targets.some((target) => target.subject === mapping.subject);
  if (sum < 100) shares.push({ subject: isItself ? null : mapping.subject, share: 100 - sum, destination: null });
  return shares;
}

/**
 * Returns the destinations of a message on a literal subject. If several mappings match, the server may use any of
 * them, and this function uses the first.
 */
export function mapSubject(
  mappings: readonly AccountMapping[],
  subject: string,
  cluster: string | null = null,
): MappedTo[] {
  const mapping = mappings.find((mapping) => isSubset(subject, mapping.subject));
  const shares = mapping === undefined ? null : mappingShares(mapping, cluster);
  if (mapping === undefined || shares === null) return [{ subject, share: 100, destination: null }];
  return shares.map((share) => {
    if (share.destination === null) return { ...share, subject: share.subject === null ? null : subject };
    const { transform } = parseTransform(mapping.subject, share.destination);
    return { ...share, subject: transform === null ? subject : (applyTransform(transform, subject) ?? subject) };
  });
}

/**
 * Whether no message can arrive on this subject, because the account maps all of its messages to other subjects and
 * maps nothing to it.
 */
export function isMappedAway(subject: string, mappings: readonly AccountMapping[]): boolean {
  const leaves = mappings.some(
    (mapping) =>
      isSubset(subject, mapping.subject) &&
      mappingShares(mapping)?.every(
        ({ destination, subject: to, share }) => share === 0 || destination !== null || !to,
      ),
  );
  return leaves && !mappings.some((mapping) => imagesOf(mapping).some((image) => subjectsCollide(image, subject)));
}

/** Returns patterns that cover all subjects to which a mapping can send messages. */
export function imagesOf(mapping: AccountMapping): string[] {
  return mapping.to.flatMap((target) => {
    const { transform } = parseTransform(mapping.subject, target.subject);
    return transform === null ? [] : [transformImage(transform)];
  });
}

/**
 * Finds cycles of mappings, in which each destination is the source of the next mapping. Returns each cycle as a list
 * of indexes. The server maps a message only once, so such a cycle swaps subjects and does not loop.
 */
export function mappingLoops(mappings: readonly AccountMapping[]): number[][] {
  const images = mappings.map((mapping) =>
    mapping.to.flatMap((target) => {
      const { transform } = parseTransform(mapping.subject, target.subject);
      return transform === null || isIdentity(transform) ? [] : [transformImage(transform)];
    }),
  );
  const next = mappings.map((_, from) =>
    mappings.flatMap((to, at) =>
      (images[from] ?? []).some((image) => subjectsCollide(image, to.subject)) ? [at] : [],
    ),
  );
  const loops: number[][] = [];
  const state = new Map<number, 'open' | 'done'>();
  const path: number[] = [];
  const visit = (at: number): void => {
    state.set(at, 'open');
    path.push(at);
    for (const to of next[at] ?? []) {
      if (state.get(to) === 'open') loops.push(path.slice(path.indexOf(to)));
      else if (state.get(to) === undefined) visit(to);
    }
    path.pop();
    state.set(at, 'done');
  };
  for (const at of mappings.keys()) if (!state.has(at)) visit(at);
  return loops;
}

function weightOf(target: { weight?: number | undefined }): number {
  return target.weight ?? 100;
}

/** Whether a transform leaves the subject unchanged, as from `m.*` to `m.{{wildcard(1)}}`. */
function isIdentity(transform: Transform): boolean {
  let wildcard = 0;
  return (
    transform.destination === transform.source ||
    transform.source
      .split('.')
      .map((token) => (token === '*' ? `{{wildcard(${(wildcard += 1)})}}` : token))
      .join('.') === transform.destination
  );
}
