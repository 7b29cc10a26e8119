import type { HereDoc, Redirection } from 'unbash';
import { normalPath, write } from './builtins.ts';
import { expandQuoted, expandValue } from './expand.ts';
import type { Status } from './scope.ts';
import type { Shell } from './shell.ts';
import { known, textOf, UNKNOWN_OUTPUT, type Value } from './value.ts';

/** Runs work with its standard input and output where some redirections put them. */
export function redirected(redirections: readonly Redirection[], shell: Shell, work: () => Status): Status {
  let { input } = shell.frame;
  let target: { path: string; appends: boolean; line: number } | null = null;
  for (const node of redirections) {
    const descriptor = node.descriptor?.type === 'FileDescriptor' ? node.descriptor.value : node.descriptor && -1;
    const value =
      node.type === 'HereDoc' ? hereDocument(node, shell) : node.target ? expandValue(node.target, shell) : [];
    if (node.operator.startsWith('<') && (descriptor ?? 0) === 0) {
      const file =
        node.type === 'Redirect' ? (shell.scope.files.get(normalPath(textOf(value))) ?? [UNKNOWN_OUTPUT]) : null;
      input = { rest: file ?? [...value, ...known(node.type === 'HereString' ? '\n' : '')] };
    } else if (!node.operator.startsWith('<') && (descriptor ?? 1) === 1)
      target = {
        path: node.operator === '>&' ? '/dev/stderr' : textOf(value),
        appends: node.operator.endsWith('>>'),
        line: shell.lineOf(node),
      };
  }
  if (target === null) return shell.within({ input }, work);
  let status: Status = 'unknown';
  const printed = shell.capture(() => (status = shell.within({ input }, work)));
  write(target.path, printed, target.appends, shell, target.line);
  return status;
}

function hereDocument({ body, delimiter, operator }: HereDoc, shell: Shell): Value {
  const text = delimiter?.quoted ? body.text : body.text.replaceAll(/\\([\\$`])|\\\n/g, '$1');
  const parts = delimiter?.quoted ? undefined : body.parts;
  const value = parts ? expandQuoted(parts, shell) : shell.frame.script.restore(text);
  const untabbed = value.map((piece, at) => ({
    ...piece,
    text: piece.text.replaceAll(at === 0 ? /^\t+/gm : /(?<=\n)\t+/g, ''),
  }));
  return [{ text: '', line: shell.lineOf(body) }, ...(operator === '<<-' ? untabbed : value)];
}
