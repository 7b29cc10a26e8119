import { shellWord } from '#basics/text/shell-word.ts';
import { DEFAULT_BOUND_MS } from '#broker/cluster/fault/model/fault-bound.ts';
import type { FaultRecipe, LinkAim, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { cutAt, readAim, readGroup } from '#features/cluster/model/read-aim.ts';

/** The options of `jetlab fault add` that are not part of the fault's recipe. */
export interface FaultCommandOptions {
  boundMs?: number | null;
  confirm?: string;
  secondReplica?: 'refuse' | 'touch';
}

/** The parsed options of `jetlab fault add`, by name. Durations are in milliseconds and sizes in bytes. */
export interface FaultOptions {
  direction?: string;
  delay?: number;
  jitter?: number;
  rate?: number;
  size?: number;
  how?: string;
  stream?: string;
  maxFile?: number;
  seed?: number;
  prefer?: string;
  holding?: number;
  work?: number;
  subject?: string;
  to?: string;
  count?: number;
  consumer?: string;
}

/** A recipe as a command for a terminal: `jetlab fault add link.latency n1 n2 --delay 120ms`. */
export function writeFaultCommand(recipe: FaultRecipe, options: FaultCommandOptions = {}): string {
  const { boundMs = null, confirm, secondReplica } = options;
  const parts = ['jetlab fault add', recipe.kind, ...wordsOf(recipe), ...optionsOf(recipe)];
  if (boundMs !== null && boundMs !== DEFAULT_BOUND_MS) parts.push(`--bound ${time(boundMs)}`);
  if (confirm !== undefined) parts.push(`--confirm ${confirm.includes(' ') ? `"${confirm}"` : confirm}`);
  if (secondReplica === 'touch') parts.push('--second-replica');
  return parts.join(' ');
}

/**
 * Builds an unvalidated recipe from the arguments and options of `jetlab fault add`, for `FaultRecipe` to check.
 * Includes an option only if this kind of fault has a field for it.
 */
export function describeReadFault(
  kind: string,
  words: readonly string[],
  options: FaultOptions,
): Record<string, unknown> {
  const direction = options.direction === undefined ? {} : { direction: options.direction };
  const seed = options.seed === undefined ? {} : { seed: options.seed };
  const how = options.how === undefined ? {} : { how: options.how };
  if (kind === 'split') return { kind, ...how, groups: words.map((word) => word.split(',').map(readAim)) };
  if (kind === 'split.hub') return { kind, ...how, hub: readOne(words) };
  if (kind === 'leader.step-down') {
    const preferred = options.prefer === undefined ? {} : { preferred: options.prefer };
    return { kind, ...preferred, group: readGroup(words[0] ?? '') };
  }
  if (kind === 'storage.copy' || kind === 'storage.roll-back') return { kind, aims: words.map(readAim) };
  const version = options.to === undefined ? {} : { version: options.to };
  if (kind.startsWith('cluster.')) return { kind, ...version };
  if (kind.startsWith('program.')) {
    const given = {
      count: options.count,
      subject: options.subject,
      consumer: options.consumer,
      delayMs: options.delay,
      how: options.how,
    };
    return {
      kind,
      program: words[0],
      ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
    };
  }
  if (kind.startsWith('consumer.')) {
    const [stream, consumer] = cutAt(words[0] ?? '', '/');
    const figures = { holding: options.holding, workMs: options.work, subject: options.subject };
    const given = Object.entries(figures).filter(([, value]) => value !== undefined);
    return { kind, stream, consumer: consumer ?? undefined, ...Object.fromEntries(given) };
  }
  if (!kind.startsWith('link.')) {
    return {
      kind,
      ...how,
      ...seed,
      ...version,
      aim: readOne(words),
      stream: options.stream,
      maxFileBytes: options.maxFile,
    };
  }
  const jitterMs = options.jitter === undefined ? {} : { jitterMs: options.jitter };
  const figures = { ms: options.delay, delayMs: options.delay, maxBytes: options.size, bytesPerSecond: options.rate };
  return { kind, link: readLink(words), ...direction, ...seed, ...jitterMs, ...figures };
}

/**
 * Parses the arguments that name links. They can be two nodes; `client:NODE` for a node's applications; `around:NODE`
 * for all its routes; `site:NAME` for all connections of a region or edge to the other sites; or a node and `site:NAME`
 * for the connections between the two. It also accepts `n1-n2` and `client-n1`, as Jetlab shows these links.
 */
function readLink(words: readonly string[]): unknown {
  const [first = '', second] = words.length === 1 ? (words[0] ?? '').split(/(?<=^n\d+)[-–](?=n\d+$)/) : words;
  const [what, aim] = cutAt(first.replace(/^client-(?=n\d+$)/, 'client:'), ':');
  if (second === undefined) {
    if (aim !== null && what === 'site') return { site: aim };
    return aim !== null && (what === 'client' || what === 'around') ? { [what]: readAim(aim) } : undefined;
  }
  const [kind, site] = cutAt(second, ':');
  return { from: readAim(first), ...(kind === 'site' && site !== null ? { site } : { to: readAim(second) }) };
}

function readOne(words: readonly string[]): NodeAim | undefined {
  return words[0] === undefined ? undefined : readAim(words[0]);
}

function wordsOf(recipe: FaultRecipe): string[] {
  if ('program' in recipe) return [shellWord(recipe.program)];
  if ('aim' in recipe) return [writeAim(recipe.aim)];
  if ('aims' in recipe) return recipe.aims.map(writeAim);
  if ('link' in recipe) return writeLink(recipe.link);
  if ('hub' in recipe) return [writeAim(recipe.hub)];
  if ('groups' in recipe) return recipe.groups.map((group) => group.map(writeAim).join(','));
  if ('consumer' in recipe) return [`${recipe.stream}/${recipe.consumer}`];
  return 'group' in recipe ? [writeGroup(recipe.group)] : [];
}

function optionsOf(recipe: FaultRecipe): string[] {
  if ('program' in recipe) {
    return [
      ...(recipe.count === 1 ? [] : [`--count ${recipe.count}`]),
      ...(recipe.subject === undefined ? [] : [`--subject ${shellWord(recipe.subject)}`]),
      ...('consumer' in recipe && recipe.consumer !== undefined ? [`--consumer ${shellWord(recipe.consumer)}`] : []),
      ...('delayMs' in recipe ? [`--delay ${time(recipe.delayMs)}`] : []),
      ...('how' in recipe ? [`--how ${recipe.how}`] : []),
    ];
  }
  switch (recipe.kind) {
    case 'link.hold':
      return [`--direction ${recipe.direction}`];
    case 'link.latency':
      return [
        `--delay ${time(recipe.ms)}`,
        ...(recipe.jitterMs > 0 ? [`--jitter ${time(recipe.jitterMs)}`] : []),
        ...directionOption(recipe.direction),
        ...(recipe.seed === 1 ? [] : [`--seed ${recipe.seed}`]),
      ];
    case 'link.bandwidth':
      return [`--rate ${recipe.bytesPerSecond}`, ...directionOption(recipe.direction)];
    case 'link.slow-close':
      return [`--delay ${time(recipe.delayMs)}`];
    case 'link.slice':
      return [`--size ${recipe.maxBytes}`, `--delay ${time(recipe.delayMs)}`, ...directionOption(recipe.direction)];
    case 'split':
    case 'split.hub':
      return recipe.how === 'cut' ? [] : [`--how ${recipe.how}`];
    case 'node.restart':
    case 'cluster.rolling-restart':
      return recipe.version === undefined ? [] : [`--to ${recipe.version}`];
    case 'storage.limit':
      return [`--max-file ${recipe.maxFileBytes}`];
    case 'storage.damage':
      return [
        `--stream ${recipe.stream}`,
        `--how ${recipe.how}`,
        ...(recipe.seed === 1 ? [] : [`--seed ${recipe.seed}`]),
      ];
    case 'leader.step-down':
      return recipe.preferred === undefined ? [] : [`--prefer ${recipe.preferred}`];
    case 'consumer.crash':
      return recipe.holding === 10 ? [] : [`--holding ${recipe.holding}`];
    case 'consumer.slow':
      return recipe.workMs === undefined ? [] : [`--work ${time(recipe.workMs)}`];
    case 'consumer.poison':
      return recipe.subject === undefined ? [] : [`--subject ${recipe.subject}`];
    default:
      return [];
  }
}

function writeLink(link: LinkAim): string[] {
  if ('site' in link) return [...('from' in link ? [writeAim(link.from)] : []), `site:${link.site}`];
  if ('client' in link) return [`client:${writeAim(link.client)}`];
  return 'around' in link ? [`around:${writeAim(link.around)}`] : [writeAim(link.from), writeAim(link.to)];
}

function writeAim(aim: NodeAim): string {
  switch (aim.by) {
    case 'node':
      return aim.node;
    case 'leader':
    case 'follower':
      return `${aim.by}:${writeGroup(aim.group)}`;
    case 'meta-leader':
      return 'meta-leader';
    case 'load-client':
      return 'client';
  }
}

/**
 * Writes a group's id in its short form, such as `ORDERS`. Keeps the full id if `readGroup` would take the short form
 * for another group, as with a stream named `meta`.
 */
function writeGroup(id: string): string {
  const short = id.replace(/^(stream|consumer)\//, '');
  return readGroup(short) === id ? short : id;
}

function directionOption(direction: string): string[] {
  return direction === 'both' ? [] : [`--direction ${direction}`];
}

function time(ms: number): string {
  return ms >= 1_000 && ms % 1_000 === 0 ? `${ms / 1_000}s` : `${ms}ms`;
}
