import type { Assignment, Command as CommandNode } from 'unbash';
import { expandValue, expandWords, wordsOf } from './expand.ts';
import { keyOf } from './parameters.ts';
import { variableOf, type Status } from './scope.ts';
import type { Shell } from './shell.ts';
import { isOpen, joinValues, splitValue, textOf, unknown, type Value } from './value.ts';

/** The variables whose values bash gives itself. */
const OF_BASH = /^(?:RANDOM|E?UID|GROUPS|SECONDS|LINENO|PPID|_)$/;

/** Expands an assignment, and returns the function that makes it. `local a=$1 b=$a` expands both before it assigns. */
export function assignment(node: Assignment, shell: Shell): () => void {
  const { name, append, index, value: written } = node;
  const values =
    written.type === 'ArrayValue' ? expandWords(written.elements, shell) : [named(name, expandValue(written, shell))];
  return () => {
    const old = shell.scope.variables.get(name);
    const key = index && keyOf(index, old?.isAssociative, shell, wordsOf(shell));
    if (old?.isReadOnly) shell.skip(node, `a new value for the read-only ${name}`);
    if (old?.isReadOnly || OF_BASH.test(name) || (key && isOpen(key))) return shell.forget([name]);
    const before = append && old === undefined ? [unknown(`$${name}`, 'environment')] : [];
    if (written.type !== 'ArrayValue') {
      const at = key ? textOf(key) : '0';
      return shell.set(name, [...((append && (old?.items.get(at) ?? before[0])) || []), ...(values[0] ?? [])], at);
    }
    const items = new Map(append ? old?.items : []);
    for (const value of values) {
      const [, own] = /^\[(.*?)\]=/s.exec(textOf(value)) ?? [];
      const [, ...rest] = splitValue(value, /\]=/);
      items.set(own ?? String(items.size), own === undefined ? value : rest.flat());
    }
    shell.scope.variables.set(name, { ...old, items });
  };
}

/** Runs `local`, `declare`, `export` or `readonly`. */
export function declare(builtin: string, node: CommandNode, shell: Shell): Status {
  const args = node.args.flatMap((arg): { name: string; assign?: () => void }[] => {
    if (arg.type === 'Assignment') return [{ name: arg.name, assign: assignment(arg, shell) }];
    return expandWords([arg], shell).map((word) => {
      const [name = [], ...value] = splitValue(word, /=/);
      if (isOpen(name)) return { name: '', assign: () => shell.forget() };
      return {
        name: textOf(name),
        ...(value.length > 0 && { assign: () => shell.set(textOf(name), joinValues(value, '=')) }),
      };
    });
  });
  const flags = args.flatMap(({ name }) => (name.startsWith('-') ? name : [])).join('');
  const { locals } = shell.frame;
  if (builtin === 'local' && locals === undefined) return shell.skip(node, 'local outside a function');
  if (/[fFp]/.test(flags)) return 'likely';
  const isLocal = /^(?:local|declare|typeset)$/.test(builtin) && !flags.includes('g');
  for (const { name, assign } of args.filter((arg) => !arg.name.startsWith('-'))) {
    const { variables } = shell.scope;
    if (isLocal && locals?.has(name) === false) {
      if (variables.get(name)?.isReadOnly) shell.skip(node, `a new value for the read-only ${name}`);
      locals.set(name, variables.get(name));
      variables.set(name, variableOf());
    }
    if (flags.includes('A')) variables.set(name, { ...variableOf(), isAssociative: true });
    assign?.();
    const variable = variables.get(name);
    if (variable && (builtin === 'readonly' || flags.includes('r')))
      variables.set(name, { ...variable, isReadOnly: true });
    if (variable && builtin === 'export') variables.set(name, { ...variable, isExported: true });
    if (/[lun]/.test(flags) || (flags.includes('i') && !/^\d*$/.test(textOf(shell.get(name) ?? [])))) {
      shell.skip(node, `${builtin} ${flags}`);
      shell.forget([name]);
    }
  }
  return 'ok';
}

/** What a command has printed is called by its variable, so that two temporary files differ. */
function named(name: string, value: Value): Value {
  return /^(?:\$\(.*\)|`.*`)$/s.test(textOf(value)) && isOpen(value) ? unknown(`$${name}`) : value;
}
