import { variableDefault } from '../../remarks/open-variables.ts';
import { remark } from '../../remarks/remark.ts';
import { known, unknown, type Value } from './walk/value.ts';

/* What the tool of a YAML file fills in before a container gets its command. */

/** Matches `$$`, `$NAME`, `${NAME}` and `${NAME:-default}`. */
const OF_COMPOSE = /(\$\$|\$[A-Za-z_]\w*|\$\{\w+(?::?[-?][^{}$]*)?\})/;

/** Fills in a text as Compose does, whatever quotes it has. Its own environment is not known. */
export function byCompose(text: string, firstLine: number): Value {
  let line = firstLine;
  return text.split(OF_COMPOSE).flatMap((part, at, parts): Value => {
    line += part.split('\n').length - 1;
    if (at % 2 === 0 || part === '$$') return known(at % 2 === 0 ? part : '$');
    const [, name = '', value] = /(\w+)(?::?-(.*)\})?/s.exec(part) ?? [];
    if (value !== undefined) return [{ text: value, doubt: variableDefault(name, value, line) }];
    const doubt = remark('compose-dollar', line, { written: part });
    if (/^(?:JS|KV|O|SYS)$/.test(name) && parts[at + 1]?.startsWith('.')) return [{ text: part, doubt }];
    // A script that sets the variable itself means its own.
    const isOfScript = new RegExp(String.raw`(?:^|[\s;"'])(?:${name}=|for\s+${name}\s)`).test(text);
    return isOfScript ? [{ text: part }, { text: '', doubt }] : unknown(part, 'environment');
  });
}

/** Fills in `$(NAME)` from the container's environment, as Kubernetes does. */
export function byKubernetes(text: string, variables: ReadonlyMap<string, Value>): Value {
  return text
    .split(/(\$\([A-Z_][A-Z\d_]*\))/)
    .flatMap((part, at) => (at % 2 === 0 ? known(part) : (variables.get(part.slice(2, -1)) ?? unknown(part))));
}

/** Takes the variables and template fields of an argument that no shell reads as open. Another tool fills them in. */
export function withOpenVariables(word: Value): Value {
  return word.flatMap((piece) =>
    piece.open || piece.doubt
      ? piece
      : piece.text
          .split(/(\$\{[^{}]*\}|\$(?!(?:JS|KV|O|SYS)\.)[A-Za-z_]\w*|\{\{(?!\s*\w+\s*\()[^{}]*\}\})/)
          .flatMap((part, at) => (at % 2 === 0 ? known(part) : unknown(part))),
  );
}
