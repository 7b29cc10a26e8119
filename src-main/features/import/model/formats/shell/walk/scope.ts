import type { Function as FunctionNode } from 'unbash';
import { remark } from '../../../remarks/remark.ts';
import type { Script } from './script.ts';
import { derived, textOf, unknown, UNKNOWN_OUTPUT, type Value } from './value.ts';

export interface Variable {
  /** By index or key. A plain variable has the one item `0`, and an unset one has none. */
  items: ReadonlyMap<string, Value>;
  isAssociative?: boolean;
  isReadOnly?: boolean;
  isExported?: boolean;
}

/**
 * How a command ends. Jetlab takes the script as one that succeeds on an empty cluster, and calls that `likely`. A
 * status is `chosen` if whoever runs the script decides it, by an argument or by the environment.
 */
export type Status = 'ok' | 'failed' | 'likely' | 'unlikely' | 'chosen' | 'unknown';

/** All that a script knows at one point of its run. */
export interface Scope {
  /** A name that is missing here comes from the environment. */
  variables: Map<string, Variable>;
  functions: Map<string, { node: FunctionNode; script: Script; isConditional?: boolean }>;
  /** What the script has written, by path. */
  files: Map<string, Value>;
  /** `$1`, `$2` and so on; `null` if they are unknown. */
  args: readonly Value[] | null;
  /** The jump that the script is in the middle of. */
  jump: { to: 'exit' | 'return' | 'break' | 'continue'; status: Status } | null;
}

export function variableOf(...values: Value[]): Variable {
  return { items: new Map(values.map((value, at) => [String(at), value])) };
}

export function copyOf({ variables, functions, files, ...rest }: Scope): Scope {
  return { ...rest, variables: new Map(variables), functions: new Map(functions), files: new Map(files) };
}

/** Joins the scopes of two ways through a script. What differs between them becomes unknown. */
export function joinScopes(one: Scope, other: Scope): Scope {
  return {
    variables: joinMaps(one.variables, other.variables, joinVariables),
    functions: joinMaps(
      one.functions,
      other.functions,
      (_, a, b) => ({ ...(b ?? a), isConditional: true }) as NonNullable<typeof a>,
    ),
    files: joinMaps(one.files, other.files, (path, a, b) =>
      a && b
        ? isSame(a, b)
          ? a
          : [UNKNOWN_OUTPUT]
        : [...(a ?? b ?? []), { text: '', doubt: remark('conditional-file', null, { path }) }],
    ),
    args: one.args === other.args ? one.args : [unknown('$@')],
    jump: null,
  };
}

/** Whether a turn of a loop has changed nothing that the next one could see. */
export function isUnchanged(before: Scope, after: Scope): boolean {
  const isKept = ([name, { items }]: [string, Variable]) =>
    isSame([...items], [...(before.variables.get(name)?.items ?? [])]);
  return isSame(before.args, after.args) && [...after.variables].every(isKept);
}

function joinMaps<T>(
  one: Map<string, T>,
  other: Map<string, T>,
  join: (key: string, a?: T, b?: T) => T,
): Map<string, T> {
  const all = new Map(one);
  for (const key of new Set([...one.keys(), ...other.keys()]))
    if (one.get(key) !== other.get(key)) all.set(key, join(key, one.get(key), other.get(key)));
  return all;
}

/** The items with which both arrays begin stay, as when a script adds an option under a condition. */
function joinVariables(name: string, one?: Variable, other?: Variable): Variable {
  const [a, b] = [[...(one?.items ?? [])], [...(other?.items ?? [])]];
  const common = a.filter(([key, value], at) => key === b[at]?.[0] && textOf(value) === textOf(b[at]?.[1] ?? []));
  if (one && other && common.length === a.length && a.length === b.length)
    return isSame(a, b)
      ? one
      : { ...one, items: new Map(a.map(([key, value], at) => [key, [...value, ...derived('', b[at]?.[1] ?? [])]])) };
  // So do the words with which two texts begin.
  const [short = [], long = []] = [a, b]
    .map((items) => (items.length === 1 ? (items[0]?.[1] ?? []) : []))
    .toSorted((x, y) => textOf(x).length - textOf(y).length);
  if (textOf(short) !== '' && textOf(long).startsWith(`${textOf(short)} `))
    return variableOf([...short, { text: ' ' }, ...unknown(`$${name}`)]);
  const end = a.findIndex((item, at) => item !== common[at]);
  const kept = common.slice(0, end < 0 ? undefined : end);
  return { ...one, items: new Map([...kept, [String(kept.length), unknown(`$${name}`)]]) };
}

function isSame(one: unknown, other: unknown): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}
