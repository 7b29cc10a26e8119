import type { ParsedScript, SyntaxNode } from 'unbash';
import { remark, type Remark } from '../../../remarks/remark.ts';
import { copyOf, joinScopes, variableOf, type Scope, type Status, type Variable } from './scope.ts';
import type { Script } from './script.ts';
import { isOpen, textOf, unknown, type Piece, type Value } from './value.ts';

/** A program that a script runs. */
export interface Command {
  words: readonly Value[];
  /** That of the call, if the command is in a function that gets its values from there. */
  line: number;
  /** Whether it may not run, as in a branch of an `if`. */
  isConditional: boolean;
  /** Whether an argument or the environment decides that. */
  isChosen?: boolean;
  /** Whether it is inside `$(…)`. */
  isCaptured?: boolean;
  /** What Jetlab assumes of the programs around it, such as `ssh`. */
  doubts: readonly Remark[];
  /** The words of those programs, and the variables that choose the servers and the login, as `NAME=value`. */
  context: readonly string[];
  /** Its standard input, if the script gives it one. */
  input?: Value | undefined;
  /** The files that the script has written by then. */
  files: ReadonlyMap<string, Value>;
}

/** What holds for a node because of the nodes around it. */
export interface Frame extends Pick<Command, 'doubts' | 'context' | 'isCaptured' | 'isChosen'> {
  script: Script;
  /** How many conditions around the node are not decided. */
  conditions: number;
  /** Whether a condition or a list asks for the node's status, so that `set -e` does not apply. */
  isTested?: boolean;
  isInLoop?: boolean;
  /** The calls of functions, the outermost first. `usesArgs` is set once the function has read an argument. */
  calls: readonly { line: number; args: readonly Value[]; usesArgs?: true }[];
  /** What the variables were before the innermost function made them local. */
  locals?: Map<string, Variable | undefined>;
  input?: { rest: Value } | undefined;
  /** Where the standard output goes; missing if it is only shown. */
  output?: { pieces: Piece[]; conditions: number } | undefined;
}

/** A value is unknown from this length on, and calls and loops end after so many steps. Scripts can multiply both. */
const [MAX_LENGTH, MAX_STEPS] = [1_000_000, 100_000];

/** The state of one walk over a script, and the ways in which its flow can divide and join. */
export class Shell {
  scope: Scope;
  frame: Frame;
  readonly commands: Command[] = [];
  readonly remarks: Remark[] = [];
  /** The texts that the script writes to a file or gives to a program. */
  documents: { value: Value; line: number; path?: string }[] = [];
  readonly scripts: Script[] = [];
  readonly visited = new Set<SyntaxNode>();
  /** The options of `set` that are on, and `nosplit` for zsh and PowerShell, which split no variables into words. */
  readonly options = new Set<string>();
  #steps = 0;
  /** The scopes of the ways that may have jumped ahead. */
  #jumped: Scope[] = [];
  readonly #walk: (node: SyntaxNode, shell: Shell) => Status;

  constructor(script: Script, scope: Scope, walk: (node: SyntaxNode, shell: Shell) => Status) {
    this.scope = scope;
    this.frame = { script, conditions: 0, calls: [], doubts: [], context: [] };
    this.#walk = walk;
  }

  /** How many undecided conditions and jumps lie before this point. A jump that reports a failure does not count. */
  get conditions(): number {
    return this.frame.conditions + this.#jumped.filter(({ jump }) => jump?.status !== 'failed').length;
  }

  run(node: SyntaxNode): Status {
    this.#steps += 1;
    this.visited.add(node);
    return this.#walk(node, this);
  }

  /** Runs a node whose status is asked for. */
  test(node: SyntaxNode): Status {
    return this.within({ isTested: true }, () => this.run(node));
  }

  /** Runs another text in the present scope. */
  runScript(script: Script): Status {
    this.scripts.push(script);
    return this.within({ script }, () => this.run(script.tree));
  }

  /** Whether there are steps left for a call or a turn of a loop. Says so if not. */
  mayGoOn(node: SyntaxNode): boolean {
    if (this.#steps < MAX_STEPS && this.frame.calls.length < 64) return true;
    this.remarks.push(remark('too-many-steps', this.lineOf(node)));
    return false;
  }

  lineOf({ pos }: { pos: number }): number {
    return this.frame.script.lineAt(pos);
  }

  /** Names a node that Jetlab does not follow. */
  skip(node: { pos: number }, what: string): Status {
    this.remarks.push(remark('unknown-syntax', this.lineOf(node), { what }));
    return 'unknown';
  }

  within<T>(changes: Partial<Frame>, work: () => T): T {
    const outer = this.frame;
    this.frame = { ...outer, ...changes };
    const result = work();
    this.frame = outer;
    return result;
  }

  get(name: string): Value | undefined {
    return this.scope.variables.get(name)?.items.get('0');
  }

  /** Sets a variable, or one item of it. */
  set(name: string, given: Value, key = '0'): void {
    const old = this.scope.variables.get(name) ?? variableOf();
    const value = given.length > 1_000 || textOf(given).length > MAX_LENGTH ? unknown(`$${name}`) : given;
    this.scope.variables.set(name, { ...old, items: new Map(old.items).set(key, value) });
  }

  /** Makes variables unknown; all, if no names are given. */
  forget(names: Iterable<string> = [...this.scope.variables.keys()].filter((name) => name !== 'IFS')): void {
    for (const name of names) this.scope.variables.set(name, variableOf(unknown(`$${name}`)));
  }

  /** Adds a doubt to the value of a variable. */
  doubt(name: string, doubt: Remark): void {
    const value = this.get(name);
    if (value !== undefined && !isOpen(value)) this.set(name, [...value, { text: '', doubt }]);
  }

  print(value: Value): void {
    const { output } = this.frame;
    output?.pieces.push(...(this.conditions > output.conditions ? unknown(textOf(value)) : value));
  }

  /** Returns what some work prints. */
  capture(work: () => unknown): Value {
    const output = { pieces: [], conditions: this.conditions };
    this.within({ output }, work);
    return output.pieces;
  }

  /** Runs the script of `$(…)` or `<(…)`, and returns what it prints. */
  substitute(script: ParsedScript | undefined): Value {
    return this.capture(() => script && this.subshell(() => this.within({ isCaptured: true }, () => this.run(script))));
  }

  /** Only the files of a subshell outlast it. */
  subshell(work: () => Status): Status {
    const [outer, jumped, options] = [this.scope, this.#jumped, [...this.options]];
    const { conditions, frame } = this;
    [this.scope, this.#jumped] = [copyOf(outer), []];
    const status = this.within({ conditions, ...(frame.locals && { locals: new Map() }) }, work);
    const result = this.#jumped.length > 0 ? 'unknown' : (this.scope.jump?.status ?? status);
    [this.scope, this.#jumped] = [{ ...outer, files: this.scope.files }, jumped];
    this.options.clear();
    for (const option of options) this.options.add(option);
    return result;
  }

  /** Goes the way that a status decides, or both ways. */
  branch(status: Status, onSuccess: () => Status, onFailure: () => Status): Status {
    if (this.scope.jump !== null) return status;
    if (status === 'ok' || status === 'failed') return status === 'ok' ? onSuccess() : onFailure();
    const before = this.scope;
    const go = (way: () => Status, isExpected: boolean) => {
      this.scope = copyOf(before);
      const [jumped, conditions] = [this.#jumped, this.frame.conditions + Number(!isExpected)];
      this.#jumped = [...jumped];
      const result = {
        status: this.within({ conditions, ...(status === 'chosen' && { isChosen: true }) }, way),
        scope: this.scope,
        jumped: this.#jumped.slice(jumped.length),
      };
      this.#jumped = jumped;
      return result;
    };
    const both = [go(onSuccess, status === 'likely'), go(onFailure, status === 'unlikely')];
    const surviving = both.filter(({ scope: { jump } }) => jump?.to !== 'exit' || jump.status !== 'failed');
    const ways = status === 'likely' || surviving.length === 0 ? [...surviving, ...both].slice(0, 1) : surviving;
    this.#jumped.push(...ways.flatMap(({ jumped }) => jumped));
    this.#join(ways.map(({ scope }) => scope));
    const [first = 'unknown', second = first] = ways.map((way) => way.status);
    if (first === second && (ways.length > 1 || status !== 'likely')) return first;
    const succeeds = (one: Status) => one === 'ok' || one === 'likely';
    return succeeds(first) && succeeds(second) ? 'likely' : 'unknown';
  }

  /** Runs work that can be left by a kind of jump. Afterwards, the ways that have jumped are part of the scope again. */
  until(to: NonNullable<Scope['jump']>['to'], work: () => Status): Status {
    const from = this.#jumped.length;
    const status = work();
    const scopes = [this.scope, ...this.#jumped.splice(from)];
    const statuses = new Set(
      scopes.flatMap(({ jump }) => (jump === null ? status : jump.to === to ? jump.status : [])),
    );
    this.#join(scopes.map((scope) => (scope.jump?.to === to ? { ...scope, jump: null } : scope)));
    return statuses.size === 1 ? ([...statuses][0] ?? status) : 'unknown';
  }

  #join(scopes: readonly Scope[]): void {
    const [going, jumping] = [scopes.filter(({ jump }) => jump === null), scopes.filter(({ jump }) => jump !== null)];
    this.scope = going.length > 0 ? going.reduce(joinScopes) : (jumping.shift() ?? this.scope);
    this.#jumped.push(...jumping);
  }
}
