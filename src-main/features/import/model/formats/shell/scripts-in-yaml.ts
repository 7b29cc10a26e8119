import { fields, items, type Fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { topicChangeIn } from '../kafka/kafka-command.ts';
import { DEFINITION } from './definition.ts';
import { byCompose, byKubernetes, withOpenVariables } from './filled-in.ts';
import { natsChangeIn } from './nats-command.ts';
import { addsSomething, fileNameOf, TOOLS } from './tools.ts';
import { Script } from './walk/script.ts';
import type { Command } from './walk/shell.ts';
import { known, textOf, unknown, type Value } from './walk/value.ts';
import { walkScripts, type Runnable, type Walked } from './walk/walk.ts';

/** The keys that say what a container runs, in the order in which they are joined. */
export const ARGUMENT_KEYS = ['entrypoint', 'command', 'args'];
/** Matches the keys whose text, or list of texts, is known to be run: those of containers, CI systems and script files. */
export const SCRIPT_KEYS =
  /(?:^|[._-]|(?<=[a-z]))(?:commands?|args|argv|entrypoint|run|(?:run)?cmds?|scripts?|shell|(?:ba)?sh|exec|inline)$/i;
/** Matches the keys whose values are never run: titles, labels and variables. */
export const NOT_RUN =
  /^(?:image|name|desc|description|summary|title|displayName|labels|matchLabels|selector|annotations|env|environment|vars)$/;
/** Matches the keys with which Compose, Ansible and CI systems run a step only sometimes. */
const CONDITIONS = /^(?:if|when|unless|profiles|rules|only|except|condition|preconditions|skip)$/;
/** Matches the keys below which the commands run only on an event, on demand, or where a job refers to them. */
const ON_EVENT =
  /^(?:\.[\w-]+|preStop|pre_stop|healthcheck|(?:liveness|readiness|startup)Probe|handlers|rescue|after_failure)$/;
const IMPLIED_TOOLS = ['nats', 'rpk'];

/** What holds for a value of the file because of the maps around it. */
interface Around {
  key: string;
  variables: ReadonlyMap<string, Value>;
  isConditional: boolean;
  doubts: readonly Omit<Remark, 'line'>[];
}

/** Walks the scripts in the texts of a YAML or JSON file, such as those of a service, a job or a ConfigMap. */
export function walkYaml(source: ImportSource): Walked {
  return new YamlScripts(source).walked;
}

class YamlScripts {
  readonly walked: Walked = { commands: [], documents: [], remarks: [] };
  readonly #source: ImportSource;
  readonly #isCompose: boolean;
  /** The JSON files that the file holds as texts. */
  readonly #files = new Map<string, Value>();

  constructor(source: ImportSource) {
    this.#source = source;
    const roots = source.documents.map(fields);
    // The files of GitLab CI and Travis have a list under `services`.
    this.#isCompose = roots.some(({ services }) => Object.keys(fields(services)).length > 0);
    for (const [name, text] of roots.flatMap(({ data }) => Object.entries(fields(data))))
      if (typeof text === 'string' && name.endsWith('.json')) this.#files.set(name, known(text));
    for (const root of source.documents)
      this.#visit(root, {
        key: '',
        variables: new Map(),
        isConditional: false,
        doubts: doubtsOfDocument(fields(root)),
      });
  }

  #visit(holder: unknown, outer: Around): void {
    if (holder === null || typeof holder !== 'object') return;
    if (Array.isArray(holder)) return this.#visitList(holder, outer);
    const map = fields(holder);
    const around = {
      ...outer,
      variables: this.#variablesOf(map, outer),
      isConditional: outer.isConditional || Object.entries(map).some(mayPrevent),
    };
    const isContainer = this.#runContainer(map, around);
    for (const [key, value] of Object.entries(map)) {
      const line = this.#source.lineOf(map, key) ?? 1;
      // Compose runs an extension such as `x-init` only where a service refers to it.
      if (
        NOT_RUN.test(key) ||
        (isContainer && ARGUMENT_KEYS.includes(key)) ||
        (this.#isCompose && key.startsWith('x-'))
      )
        continue;
      if (key === 'include' ? outer.key === '' : key === 'extends' && 'file' in fields(value))
        this.walked.remarks.push(remark('unread-includes', line, { key }));
      const inner = { ...around, key, isConditional: around.isConditional || ON_EVENT.test(key) };
      if (typeof value === 'string') this.#runTexts([{ text: value, line }], inner);
      else this.#visit(value, inner);
    }
  }

  /** A list is the arguments of one command, or else its texts are the lines of a script. */
  #visitList(list: readonly unknown[], around: Around): void {
    const texts = this.#textsIn(list);
    if (texts.length === list.length && addsSomething(texts.map(({ text }) => text)))
      return this.#runArguments(
        texts.map((one) => this.#argumentOf(one, around)),
        around,
      );
    this.#runTexts(texts, around);
    for (const item of list) this.#visit(item, around);
  }

  /** Runs the command that `entrypoint`, `command` and `args` make up. Returns `false` if they are no arguments. */
  #runContainer(map: Fields, around: Around): boolean {
    const parts = ARGUMENT_KEYS.filter((key) => map[key] != null).map((key) => {
      const [value, line] = [map[key], this.#source.lineOf(map, key) ?? 1];
      if (Array.isArray(value)) return this.#argumentsIn(value, around);
      return typeof value === 'string' && (this.#isCompose || key === 'args')
        ? splitWords(this.#filled(value, line, around), this.#firstLine(line))
        : null;
    });
    const args = parts.flatMap((part) => part ?? []);
    const texts = args.map(({ value }) => textOf(value));
    // Some files have a list of commands under `command`.
    if (args.length === 0 || parts.includes(null) || /\s/.test(texts[0] ?? '')) return false;
    const matters = (words: readonly string[]): boolean => addsSomething(words) || changes(words);
    const tool = matters(texts) ? undefined : IMPLIED_TOOLS.find((name) => matters([name, ...texts]));
    if (tool !== undefined) args.unshift({ value: known(tool), line: args[0]?.line ?? 1 });
    if (tool !== undefined || TOOLS.test(fileNameOf(texts[0] ?? '')) || texts.some(namesTool))
      this.#runArguments(args, around);
    return true;
  }

  #runArguments(args: readonly Argument[], around: Around): void {
    const isScript = args.some(({ value }) => /\s/.test(textOf(value)) && TOOLS.test(textOf(value)));
    const words = args.map(({ value }) => (isScript || this.#isCompose ? value : withOpenVariables(value)));
    this.#add({ words, lines: args.map(({ line }) => line) }, around);
  }

  #runTexts(texts: readonly WrittenText[], around: Around): void {
    const [first] = texts;
    const isScript = around.key === '' || SCRIPT_KEYS.test(around.key) || first?.text.startsWith('#!') === true;
    // Any other text can mention a tool without running it.
    if (
      first === undefined ||
      !texts.some(({ text }) =>
        isScript ? namesTool(text) : TOOLS.test(text) && (DEFINITION.test(text) || changes(text.split(/\s+/))),
      )
    )
      return;
    const firstLine = this.#firstLine(first.line);
    const text = texts.reduce<Value>((before, one) => {
      const gap = this.#firstLine(one.line) - firstLine - (textOf(before).split('\n').length - 1);
      return [
        ...before,
        ...known('\n'.repeat(before.length === 0 ? 0 : Math.max(1, gap))),
        ...this.#filled(one.text.trimEnd(), one.line, around),
      ];
    }, []);
    const doubt = isScript
      ? this.#isCompose && around.key === 'command'
        ? remark('compose-no-shell', null, { key: around.key })
        : null
      : remark('text-as-script', null, { key: around.key });
    this.#add({ text, firstLine }, { ...around, doubts: [...around.doubts, ...(doubt ? [doubt] : [])] });
  }

  #add(runnable: Runnable, { variables, isConditional, doubts }: Around): void {
    const { commands, documents, remarks } = walkScripts([runnable], variables, this.#files);
    const starts = 'words' in runnable ? runnable.lines : [runnable.firstLine];
    const keepsLines = starts.some((line) => /[:-] +\|[-+\d]*\s*$/.test(this.#source.textOf(line - 1)));
    for (const command of commands) {
      const line = keepsLines ? command.line : this.#lineOf(command);
      const all = [...command.doubts, ...doubts].map((doubt) => ({ ...doubt, line }));
      this.walked.commands.push({
        ...command,
        line,
        doubts: all,
        isConditional: isConditional || command.isConditional,
      });
    }
    this.walked.documents.push(...documents);
    this.walked.remarks.push(...remarks);
  }

  /** YAML can fold the lines of a text into one. A command is then where most of its first words follow each other. */
  #lineOf({ words, line }: Command): number {
    const tokensOf = (text: string): string[] => text.match(/\w+/g) ?? [];
    const below = Array.from({ length: MAX_FOLDED }, (_, step) => this.#source.textOf(line + step));
    const indents = below.map((text) => text.search(/\S/));
    const end = indents.findIndex((indent) => indent >= 0 && indent < (indents[0] ?? 0));
    const written = below
      .slice(0, end < 0 ? undefined : end)
      .flatMap((text, step) => tokensOf(text).map((token) => ({ token, line: line + step })));
    const own = tokensOf(words.map(textOf).join(' '));
    const lengths = written.map((_, from) =>
      [...own, ''].findIndex((token, at) => token !== written[from + at]?.token),
    );
    const longest = lengths.reduce((most, length) => Math.max(most, length), 1);
    return written[lengths.indexOf(longest)]?.line ?? line;
  }

  #variablesOf(
    { env, environment, env_file: files, envFrom }: Fields,
    { variables }: Around,
  ): ReadonlyMap<string, Value> {
    const own = new Map(variables);
    // A file of variables can hold the login.
    if (files ?? envFrom) own.set('NATS_CREDS', unknown(JSON.stringify(files ?? envFrom)));
    for (const list of [env, environment]) {
      const line = this.#source.lineOfMap(list) ?? 1;
      const entries = Array.isArray(list)
        ? list.map((item) => this.#entryOf(item))
        : Object.keys(fields(list)).map((name) => [name, this.#source.writtenOf(fields(list), name)] as const);
      for (const [name, text, origin] of entries)
        own.set(
          name,
          text === null
            ? unknown(name.startsWith('NATS_') && origin ? origin : `$${name}`)
            : withOpenVariables(this.#filled(text, line, { variables: own })),
        );
    }
    return own;
  }

  #entryOf(item: unknown): readonly [name: string, text: string | null, origin?: string] {
    const [, name = '', text = null] =
      /^(\w+)(?:=(.*))?/s.exec(typeof item === 'string' ? item : String(fields(item)['name'])) ?? [];
    return typeof item === 'string'
      ? [name, text]
      : [name, this.#source.writtenOf(fields(item), 'value'), JSON.stringify(fields(item)['valueFrom'])];
  }

  #textsIn(list: readonly unknown[]): WrittenText[] {
    return list.flatMap((_, at) => {
      const text = this.#source.writtenOf(list, at);
      return text === null ? [] : { text, line: this.#source.lineOf(list, at) ?? 1 };
    });
  }

  /** A list or a map in the place of an argument is open. */
  #argumentsIn(list: readonly unknown[], around: Around): Argument[] {
    return list.map((_, at) => {
      const [text, line] = [this.#source.writtenOf(list, at), this.#source.lineOf(list, at) ?? 1];
      return text === null
        ? { value: unknown(this.#source.textOf(line).replaceAll(/^[ -]+|[\s,"]/g, '')), line }
        : this.#argumentOf({ text, line }, around);
    });
  }

  #argumentOf({ text, line }: WrittenText, around: Around): Argument {
    return { value: this.#filled(text, line, around), line: this.#firstLine(line) };
  }

  #filled(text: string, line: number, { variables }: Pick<Around, 'variables'>): Value {
    return this.#isCompose ? byCompose(text, this.#firstLine(line)) : byKubernetes(text, variables);
  }

  /** The text of a block begins below its `|` or `>`. */
  #firstLine(line: number): number {
    return line + Number(/[:-] +[|>][-+\d]*\s*$/.test(this.#source.textOf(line)));
  }
}

const MAX_FOLDED = 100;

interface WrittenText {
  text: string;
  line: number;
}

interface Argument {
  value: Value;
  line: number;
}

/** Whether a text names a tool, other than as a host, or as a part of an address or a path. */
export function namesTool(text: string): boolean {
  return TOOLS.test(text.replaceAll(/\w{1,10}:\/\/[^\s",]*|\bnats[-./:_]\w+|-(?:host|server|url)\W{1,3}nats\b/g, ''));
}

const changes = (words: readonly string[]): boolean => (natsChangeIn(words) ?? topicChangeIn(words)) !== null;

/** Splits a text into words as Compose does, without expanding anything; `null` if it has several commands. */
function splitWords(text: Value, firstLine: number): Argument[] | null {
  const script = new Script(text, firstLine);
  const [first, second] = script.tree.commands;
  if (first?.command.type !== 'Command' || second !== undefined || script.remarks.length > 0) return null;
  const { name, args, prefix } = first.command;
  if (name === undefined || prefix.length > 0) return null;
  return [name, ...args].map((word) => ({
    value: script.restore(word.type === 'Word' ? word.value : word.text),
    line: script.lineAt(word.pos),
  }));
}

/** Whether a field can keep the service, job or step that has it from running. */
function mayPrevent([key, value]: [string, unknown]): boolean {
  if (key === 'deploy') return Object.entries(fields(value)).some(mayPrevent);
  if (/^(?:replicas|scale|parallelism|completions)$/.test(key)) return value !== null && !(Number(value) > 0);
  if (/^(?:suspend|disabled?)$/.test(key)) return value !== false;
  if (key === 'tags') return [value].flat().includes('never');
  return key === 'enabled' ? value !== true : CONDITIONS.test(key);
}

/** Says so if the commands of a whole document run only on demand. */
function doubtsOfDocument({ version, tasks, scripts, metadata }: Fields): Remark[] {
  const hook = fields(fields(metadata)['annotations'])['helm.sh/hook'];
  if (typeof hook === 'string' && !hook.includes('install')) return [remark('helm-hook', null, { hook })];
  const hasTasks =
    Object.keys(fields(tasks ?? scripts)).length > 0 || (items(tasks).length > 0 && version !== undefined);
  return hasTasks ? [remark('tasks', null)] : [];
}
