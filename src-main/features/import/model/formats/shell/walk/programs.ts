import { remark } from '../../../remarks/remark.ts';
import { CONNECTION_VARIABLES, doubtOfRunner, expectedStatus, fileNameOf, isFreeText } from '../tools.ts';
import { normalPath } from './builtins.ts';
import type { Status } from './scope.ts';
import { Script } from './script.ts';
import type { Shell } from './shell.ts';
import { joinValues, known, splitValue, textOf, UNKNOWN_OUTPUT, type Value } from './value.ts';

const SHELL = /^(?:\S*\/)?(?:ba|da|a|z)?sh$/;
/** Matches a command of a tool inside an argument of another program, as in `ssh host "nats stream add …"`. */
const HAS_COMMAND = /(?:^|\s)(?:\S*\/)?(?:nats|rpk|kafka-topics(?:\.sh)?)\s/;
/** Matches a program that can change or replace a file that its arguments name. */
const EDITS = /^(?:sed|perl|yq|jq|awk|mv|cp|sponge|python3?|node|curl|wget|ln|install)$/;
const MAX_SCRIPTS = 10_000;

/**
 * Runs a command that is no builtin and no function: notes it, or walks the script that it gives to a shell.
 *
 * @param lines the line of each word
 */
export function runProgram(words: readonly Value[], lines: readonly number[], shell: Shell): Status {
  const texts = words.map(textOf);
  const [[name = ''], [line = 1]] = [texts, lines];
  const input = shell.frame.input?.rest;
  const inner = shell.scripts.length < MAX_SCRIPTS ? innerScriptOf(words, texts, shell) : null;
  if (inner !== null) return runInner(inner, words, lines[inner.at] ?? line, shell);

  const { frame, scope } = shell;
  const call = frame.calls.find(
    ({ args, usesArgs }) =>
      usesArgs && args.some((arg) => textOf(arg) !== '' && texts.some((text) => hasToken(text, textOf(arg)))),
  );
  shell.commands.push({
    words,
    line: call?.line ?? line,
    isConditional: shell.conditions > 0,
    isChosen: frame.isChosen === true,
    isCaptured: frame.isCaptured === true,
    doubts: frame.doubts,
    context: [
      ...frame.context,
      ...CONNECTION_VARIABLES.flatMap((variable) =>
        shell.get(variable) ? `${variable}=${textOf(shell.get(variable) ?? [])}` : [],
      ),
    ],
    input,
    files: new Map(scope.files),
  });
  if (input !== undefined) shell.documents.push({ value: input, line, path: '/dev/stdin' });
  if (name === 'source' || name === '.')
    for (const variable of scope.variables.keys())
      shell.doubt(variable, remark('sourced', line, { file: fileNameOf(texts[1] ?? ''), variable }));
  if (EDITS.test(name))
    for (const path of texts.filter((text) => text.endsWith('.json') || scope.files.has(normalPath(text))))
      if (name !== 'jq' || texts.includes('-i')) scope.files.set(normalPath(path), [UNKNOWN_OUTPUT]);
  if (/^(?:cd|pushd|popd)$/.test(name)) scope.files.set('.', []);
  shell.print([UNKNOWN_OUTPUT]);
  return expectedStatus(texts);
}

interface InnerScript {
  value: Value;
  /** The index of the word that has the script, or else the number of words. */
  at: number;
  args: readonly Value[] | null;
}

/** The script that a command gives to a shell: after `-c`, in a file of its own, or as the standard input. */
function innerScriptOf(words: readonly Value[], texts: readonly string[], shell: Shell): InnerScript | null {
  const option = texts.findIndex(
    (text, at) => /^-[a-z]*c[a-z]*$/.test(text) && texts.slice(Math.max(0, at - 3), at).some((one) => SHELL.test(one)),
  );
  const isWhole = option >= 0 && (option + 2 === texts.length || /\s/.test(texts[option + 1] ?? ''));
  const at = isWhole
    ? option + 1
    : texts.findIndex((text, index) => index > 0 && HAS_COMMAND.test(text) && !isFreeText(text, texts[index - 1]));
  if (at >= 0)
    return {
      value: words[at] ?? [],
      at,
      args: isWhole && texts.length > at + 2 && !texts.includes('xargs') ? words.slice(at + 2) : null,
    };
  const first = SHELL.test(texts[0] ?? '') || /^(?:source|\.)$/.test(texts[0] ?? '') ? 1 : 0;
  const file =
    texts[first]?.includes('/') || first === 1 ? shell.scope.files.get(normalPath(texts[first] ?? '')) : undefined;
  if (file !== undefined && !file.includes(UNKNOWN_OUTPUT))
    return { value: file, at: first, args: words.slice(first + 1) };
  const input = shell.frame.input?.rest;
  const last = texts.findLast((text) => !text.startsWith('-')) ?? '';
  return input && !input.includes(UNKNOWN_OUTPUT) && (SHELL.test(last) || fileNameOf(texts[0] ?? '') === 'ssh')
    ? { value: input, at: texts.length, args: null }
    : null;
}

function runInner({ value, at, args }: InnerScript, words: readonly Value[], line: number, shell: Shell): Status {
  const runner = words.slice(0, at).map(textOf);
  // A text that is run is no document.
  shell.documents = shell.documents.filter((document) => textOf(document.value) !== textOf(value));
  const doubts = [...shell.frame.doubts, ...doubtOfRunner(runner, line)];
  if (at + 1 < words.length && /^-\w*c/.test(runner.at(-1) ?? '') && !/\$\{?[\d@*]/.test(textOf(value)))
    doubts.push(remark('after-script', line));
  return shell.subshell(() => {
    if (!/^(?:trap|source|\.)$/.test(runner[0] ?? '')) inOtherShell(words.slice(0, at), line, shell);
    shell.scope.args = args;
    const frame = { doubts, context: [...shell.frame.context, ...runner], input: undefined, isInLoop: false };
    return shell.within(frame, () => shell.runScript(new Script(value, value[0]?.line ?? line)));
  });
}

/** Another shell has a variable of the script only if it is passed on, as by `docker run -e NAME=value`. */
function inOtherShell(runner: readonly Value[], line: number, shell: Shell): void {
  shell.options.clear();
  const isHere = SHELL.test(textOf(runner[0] ?? []));
  for (const [variable, { isExported }] of shell.scope.variables)
    if (!(isHere && isExported) && !runner.some((word) => textOf(word) === variable))
      shell.doubt(variable, remark('other-shell', line, { variable }));
  shell.scope.variables.delete('IFS');
  for (const [name = known(''), ...value] of runner.map((word) => splitValue(word, /=/)))
    if (value.length > 0 && /^\w+$/.test(textOf(name))) shell.set(textOf(name), joinValues(value, '='));
}

/** Whether a word has a value, between signs that are no letters or digits. */
function hasToken(word: string, value: string): boolean {
  const tokensOf = (text: string): string => ` ${text.replaceAll(/[^A-Za-z0-9]/g, ' ')} `;
  return word === value || (/[A-Za-z0-9]/.test(value) && tokensOf(word).includes(tokensOf(value)));
}
