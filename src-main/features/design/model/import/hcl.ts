import { hclLanguage } from 'codemirror-lang-hcl';

type Node = ReturnType<typeof hclLanguage.parser.parse>['topNode'];

export type HclValue = string | number | boolean | null | Open | HclValue[] | HclObject;
export interface HclObject {
  [key: string]: HclValue;
}

/** A value that cannot be resolved from the file alone. In a string, it is written as `${…}`. */
export class Open {
  readonly expression: string;
  /** The evaluated attributes and indexes of a reference: `b`, `0` and `id` for `a.b[count.index].id`. */
  readonly steps: readonly string[];
  constructor(expression: string, steps: readonly string[] = []) {
    this.steps = steps;
    this.expression = expression;
  }
  toString(): string {
    return `\${${this.expression}}`;
  }
}

/** A block such as `resource "kafka_topic" "orders" { … }`. */
export interface HclBlock {
  type: string;
  labels: string[];
  offset: number;
  /** Whether the block has a syntax error, so that its values can be wrong or missing. */
  isBroken: boolean;
  /** Evaluates the block's attributes. `own` holds the variables that exist only inside this block, such as `each`. */
  attributes(own?: HclObject): HclObject;
  blocks: HclBlock[];
}

type OnDefault = (variable: HclBlock, value: HclValue) => void;

/**
 * Parses HCL, the language of Terraform, into its blocks. Resolves references to variables with a default, to locals
 * and to attributes of other blocks. `errorAt` is the offset of the first syntax error, or `null`. The parser goes on
 * after an error, but what it finds there can be wrong or incomplete.
 *
 * @param text the text of one file or of several, because the files of a folder form one module
 * @param onDefault called whenever the default of a variable is used
 * @param setVariables the variables whose defaults do not count, because another file sets them
 */
export function readHcl(
  text: string,
  onDefault: OnDefault,
  setVariables: ReadonlySet<string> = new Set(),
): { blocks: HclBlock[]; errorAt: number | null } {
  const heredocs = new Map<number, string>();
  // Replace each heredoc with an empty string, padded to keep all offsets and lines, because the parser needs many
  // seconds for a long heredoc.
  const plain = text.replaceAll(HEREDOC, (whole: string, _name: string, inner: string, at: number) => {
    heredocs.set(at, whole.startsWith('<<-') ? withoutIndent(inner) : inner);
    return `""${whole.slice(2).replaceAll(/[^\n]/g, ' ')}`;
  });
  // The parser does not know exponents such as `1e3`, so give it zeros of the same length instead. The values are still
  // read from `plain`.
  const readable = withoutTypes(plain).replaceAll(EXPONENT, (found) => '0'.repeat(found.length));
  const { topNode } = hclLanguage.parser.parse(readable);
  const body = topNode.getChild('Body');
  const blocks = body === null ? [] : new Module(plain, body, heredocs, onDefault, setVariables).blocks;
  return { blocks, errorAt: firstErrorIn(topNode) };
}

/** Puts a number in place of each type such as `map(object({ … }))`, because the parser fails on some of them. */
function withoutTypes(text: string): string {
  let [rest, from] = ['', 0];
  for (const { index } of text.matchAll(/(?<=\btype[ \t]*=[ \t]*)(?:map|list|set|object|tuple)\(/g)) {
    if (index < from) continue;
    const marks = /"(?:[^"\\\n]|\\.)*"|(?:#|\/\/).*|[()]/g;
    marks.lastIndex = index;
    let depth = 0;
    for (const { 0: mark, index: at } of text.matchAll(marks)) {
      depth += Number(mark === '(') - Number(mark === ')');
      if (depth > 0) continue;
      rest += `${text.slice(from, index)}0${text.slice(index + 1, at + 1).replaceAll(/[^\n]/g, ' ')}`;
      from = at + 1;
      break;
    }
    if (depth > 0) break;
  }
  return rest + text.slice(from);
}

/** Removes the indentation that all lines share, as Terraform does in a heredoc that begins with `<<-`. */
function withoutIndent(text: string): string {
  const indents = [...text.matchAll(/^[ \t]*(?=\S)/gm)].map(([indent]) => indent.length);
  const shared = indents.reduce((a, b) => Math.min(a, b), indents[0] ?? 0);
  return text.replaceAll(new RegExp(`^[ \\t]{0,${shared}}`, 'gm'), '');
}

function firstErrorIn(node: Node): number | null {
  for (const cursor = node.cursor(); cursor.next();) if (cursor.type.isError) return cursor.from;
  return null;
}

function hasError(node: Node): boolean {
  return node.type.isError || childrenOf(node).some(hasError);
}

const EXPONENT = /(?<=\d)e[+-]?\d+\b/gi;
const HEREDOC = /<<-?(\w+)\n([^]*?)\n?[ \t]*\1\b/g;

const MAX_STEPS = 200_000;
/** Matches the `...` that spreads the arguments of a call, or groups the results of a `for`. */
const SPREAD = /\.{3}\s*(?:[)}]|if\b)/;
const STEP = /^(?:GetAttr|Index|Splat)$/;

class Module {
  readonly blocks: HclBlock[];
  readonly #text: string;
  /** The texts of the heredocs, by offset. */
  readonly #heredocs: ReadonlyMap<number, string>;
  readonly #onDefault: OnDefault;
  readonly #setVariables: ReadonlySet<string>;
  readonly #locals = new Map<string, Node>();
  /** The references being evaluated, to detect cycles. */
  readonly #open = new Set<string>();
  /** The names of the attributes that a type declares as optional. */
  readonly #optional: ReadonlySet<string | undefined>;
  #steps = 0;

  constructor(
    text: string,
    body: Node,
    heredocs: ReadonlyMap<number, string>,
    onDefault: OnDefault,
    setVariables: ReadonlySet<string>,
  ) {
    this.#setVariables = setVariables;
    this.#text = text;
    this.#heredocs = heredocs;
    this.#onDefault = onDefault;
    this.#optional = new Set(Array.from(text.matchAll(/\b([\w-]+)\s*[=:]\s*optional\(/g), ([, name]) => name));
    for (const block of body.getChildren('Block')) {
      if (this.#name(block.getChild('BlockType')) !== 'locals' || hasError(block)) continue;
      for (const node of block.getChild('Body')?.getChildren('Attribute') ?? [])
        this.#locals.set(this.#name(node), node);
    }
    this.blocks = body.getChildren('Block').map((block) => this.#block(block));
  }

  #block(node: Node): HclBlock {
    const body = node.getChild('Body');
    const attributes = body?.getChildren('Attribute') ?? [];
    return {
      type: this.#name(node.getChild('BlockType')),
      labels: node.getChildren('BlockLabel').map((label) => this.#written(label).replaceAll('"', '')),
      offset: node.from,
      isBroken: hasError(node),
      attributes: (own = {}) =>
        Object.fromEntries(
          attributes.map((attribute) => [this.#name(attribute), this.#value(attribute.getChild('Expression'), own)]),
        ),
      blocks: (body?.getChildren('Block') ?? []).map((node) => this.#block(node)),
    };
  }

  #written(node: Node | null): string {
    return node === null ? '' : this.#text.slice(node.from, node.to);
  }

  #name(node: Node | null): string {
    return this.#written(node?.getChild('Identifier') ?? null);
  }

  /** The value of an expression. */
  #value(node: Node | null, own: HclObject): HclValue {
    const first = node?.firstChild ?? null;
    if (first === null || (this.#steps += 1) > MAX_STEPS) return new Open(this.#written(node));
    return this.#operand(first, own);
  }

  /**
   * Evaluates a value with the attributes and indexes after it: `local.topics["orders"].name`.
   *
   * @param next the syntax node at which those attributes and indexes begin. It is not always the next sibling: in
   * `1 + var.n`, the parser puts `.n` after the whole sum.
   */
  #operand(first: Node, own: HclObject, next: Node | null = first.nextSibling): HclValue {
    if (first.name === 'Operation' && first.firstChild !== null) return this.#operation(first.firstChild, own, next);
    const value = this.#simple(first, own);
    const steps: string[] = [];
    let end = first;
    for (let at = next; at !== null && STEP.test(at.name); at = at.nextSibling) {
      const index = at.firstChild?.getChild('Expression') ?? null;
      if (at.name === 'GetAttr') steps.push(this.#name(at));
      else steps.push(index === null ? this.#written(at).slice(1) : String(this.#value(index, own)));
      end = at;
    }
    if (steps.length === 0) return value;
    const open = new Open(this.#text.slice(first.from, end.to), steps);
    const [root, rest] = value instanceof Open ? this.#referred(value.expression, steps) : [value, steps];
    let found: HclValue | undefined = root;
    for (const step of rest) {
      if (found === null || typeof found !== 'object' || found instanceof Open) return open;
      found = (found as HclObject)[step];
    }
    return found instanceof Open || found === undefined ? open : found;
  }

  #simple(node: Node, own: HclObject): HclValue {
    const children = childrenOf(node);
    const [child] = children;
    switch (node.name) {
      case 'LiteralValue':
        return this.#literal(child ?? node);
      case '(':
        return this.#value(node.nextSibling, own);
      case 'TemplateExpr':
        return this.#heredocs.get(node.from) ?? this.#template(child ?? node, own);
      case 'VariableExpr': {
        const name = this.#name(node);
        return Object.hasOwn(own, name) ? (own[name] ?? null) : new Open(name);
      }
      case 'CollectionValue':
        return child?.name === 'Tuple'
          ? child.getChildren('Expression').map((node) => this.#value(node, own))
          : Object.fromEntries((child?.getChildren('ObjectElem') ?? []).map((node) => this.#entry(node, own)));
      case 'ForExpr':
        return child === undefined ? null : this.#loop(child, own);
      case 'FunctionCall':
        return this.#call(node, own);
      case 'Conditional': {
        const [condition, yes, no] = node.getChildren('Expression').map((node) => this.#value(node, own));
        return (typeof condition === 'boolean' ? (condition ? yes : no) : new Open(this.#written(node))) ?? null;
      }
      default:
        return new Open(this.#written(node));
    }
  }

  #literal(node: Node): HclValue {
    const text = this.#written(node);
    if (node.name === 'StringLit') return unescaped(text.slice(1, -1));
    if (node.name === 'NumericLit') return Number(text);
    return text === 'null' ? null : text === 'true';
  }

  #template(node: Node, own: HclObject): HclValue {
    // Directives such as `%{ if … }` are not evaluated.
    if (/(?<!%)%\{/.test(this.#written(node))) return new Open(this.#written(node));
    const [only, ...others] = childrenOf(node).filter(({ name }) => /^Template(?:Literal|Interpolation)$/.test(name));
    if (only?.name === 'TemplateInterpolation' && others.length === 0) {
      // Terraform hands on a list, a map or null that is the only part of a text, as in `"${var.subjects}"`.
      const value = this.#value(only.getChild('Expression'), own);
      return typeof value === 'object' && !(value instanceof Open) ? value : String(value);
    }
    const parts = childrenOf(node).map((part) => {
      if (part.name === 'TemplateLiteral') return unescaped(this.#written(part));
      if (part.name !== 'TemplateInterpolation') return '';
      const value = this.#value(part.getChild('Expression'), own);
      return value !== null && typeof value === 'object' && !(value instanceof Open) ? '' : String(value);
    });
    return parts.join('');
  }

  #entry(node: Node, own: HclObject): [string, HclValue] {
    const key = node.getChild('ObjectKey')?.getChild('Expression') ?? null;
    // A bare name is the key itself, not a reference to a variable.
    const isBare = key?.firstChild?.name === 'VariableExpr' && key.firstChild.nextSibling === null;
    return [isBare ? this.#written(key) : String(this.#value(key, own)), this.#value(node.getChild('Expression'), own)];
  }

  #loop(node: Node, own: HclObject): HclValue {
    const intro = node.getChild('ForIntro');
    const names = (intro?.getChildren('Identifier') ?? []).map((node) => this.#written(node));
    const over = this.#value(intro?.getChild('Expression') ?? null, own);
    const entries = entriesOf(over);
    if (entries === null || SPREAD.test(this.#written(node))) return new Open(this.#written(node));
    const [first = null, second = null] = node.getChildren('Expression');
    const condition = node.getChild('ForCond')?.getChild('Expression') ?? null;
    const results: [HclValue, HclValue][] = [];
    for (const [key, value] of entries) {
      const [one = '', other] = names;
      const inner = { ...own, ...(other === undefined ? { [one]: value } : { [one]: key, [other]: value }) };
      const isTaken = condition === null || this.#value(condition, inner);
      if (typeof isTaken !== 'boolean') return new Open(this.#written(node));
      if (isTaken) results.push([this.#value(first, inner), second === null ? null : this.#value(second, inner)]);
    }
    return node.name === 'ForObjectExpr'
      ? Object.fromEntries(results.map(([key, value]) => [String(key), value]))
      : results.map(([value]) => value);
  }

  #call(node: Node, own: HclObject): HclValue {
    const name = this.#name(node.getChild('FunctionName'));
    const given = (node.getChild('FunctionArguments')?.getChildren('Expression') ?? []).map((node) =>
      this.#value(node, own),
    );
    // A string function keeps an unresolved argument visible as `${…}`. A list or map function would silently drop that
    // argument, so leave such a call unresolved.
    if (!OF_TEXTS.has(name) && given.some((value) => value instanceof Open)) return new Open(this.#written(node));
    // An optional attribute that a value lacks is null or has its default, so `lookup` does find it.
    const isOptional = name === 'lookup' && this.#optional.has(asText(given[1]));
    if (
      SPREAD.test(this.#written(node)) ||
      (isOptional && !Object.hasOwn(Object(given[0]) as object, asText(given[1])))
    )
      return new Open(this.#written(node));
    const result = FUNCTIONS[name]?.(given) ?? new Open(this.#written(node));
    // For the same reason, an optional attribute of the last map can replace the value of an earlier one.
    if (name === 'merge')
      for (const key of Object.keys(result))
        if (this.#optional.has(key) && !Object.hasOwn(Object(given.at(-1)) as object, key))
          (result as HclObject)[key] = new Open(`the optional ${key}`);
    return result;
  }

  #operation(node: Node, own: HclObject, after: Node | null): HclValue {
    const children = childrenOf(node);
    const sign = children.find((child) => child.name.endsWith('Op')) ?? null;
    const operands = children.filter((child) => !/Op$|^[()]$/.test(child.name) && !STEP.test(child.name));
    const [a, b] = operands.map((operand, at) => {
      if (operand.name === 'Expression') return this.#value(operand, own);
      const hasOwn = operand.nextSibling !== null && STEP.test(operand.nextSibling.name);
      return this.#operand(operand, own, at === operands.length - 1 && !hasOwn ? after : operand.nextSibling);
    });
    const result = calculated(this.#written(sign), a ?? null, b);
    return result === undefined ? new Open(this.#written(node)) : result;
  }

  /** Resolves `var.x`, `local.x` or `kafka_topic.x`. Returns the value and the rest of the path. */
  #referred(root: string, [first = '', ...rest]: readonly string[]): [HclValue, string[]] {
    const name = `${root}.${first}`;
    if (this.#open.has(name)) return [new Open(name), []];
    this.#open.add(name);
    try {
      if (root === 'local') return [this.#value(this.#locals.get(first)?.getChild('Expression') ?? null, {}), rest];
      const isMine = ({ type, labels }: HclBlock): boolean =>
        root === 'var' ? type === 'variable' && labels[0] === first : labels[0] === root && labels[1] === first;
      const block = this.blocks.find(isMine);
      if (block === undefined || block.isBroken || (root === 'var' && this.#setVariables.has(first)))
        return [new Open(name), []];
      const attributes = block.attributes();
      // A resource with `for_each` or `count` is a collection of instances, so a reference to it stays unresolved.
      if ('for_each' in attributes || 'count' in attributes) return [new Open(name), []];
      if (root !== 'var') return [attributes, rest];
      const value = attributes['default'] ?? new Open(name);
      if (!(value instanceof Open)) this.#onDefault(block, value);
      return [value, rest];
    } finally {
      this.#open.delete(name);
    }
  }
}

const asText = (value: HclValue | undefined): string => String(value ?? '');
const asList = (value: HclValue | undefined): HclValue[] => entriesOf(value ?? null)?.map(([, value]) => value) ?? [];

/** Matches each part of a text, and captures it if it is an unresolved `${…}`. */
const KNOWN_PART = /(\$\{[^}]*\})|[^$]+/g;
const OF_TEXTS = new Set(['lower', 'upper', 'tostring', 'format']);

/** The supported Terraform functions. Each returns `undefined` for arguments that it cannot handle. */
const FUNCTIONS: Readonly<Record<string, (given: HclValue[]) => HclValue | undefined>> = {
  toset: ([list]) => setOf(list),
  tolist: ([list]) => list,
  tomap: ([map]) => map,
  distinct: ([list]) => distinct(list),
  compact: ([list]) => asList(list).filter((value) => value !== '' && value !== null),
  concat: (lists) => lists.flatMap(asList),
  flatten: ([list]) => flattened(asList(list)),
  merge: (maps) => Object.assign({}, ...maps) as HclObject,
  keys: ([map]) => entriesOf(map ?? null)?.map(([key]) => key),
  values: ([map]) => asList(map),
  lookup: ([map, key, otherwise]) => (asText(key).includes('${') ? undefined : valueIn(map, asText(key), otherwise)),
  join: ([separator, list]) => asList(list).map(asText).join(asText(separator)),
  lower: ([text]) => asText(text).replaceAll(KNOWN_PART, (part, open?: string) => open ?? part.toLowerCase()),
  upper: ([text]) => asText(text).replaceAll(KNOWN_PART, (part, open?: string) => open ?? part.toUpperCase()),
  tostring: ([value]) => asText(value),
  format: ([form, ...given]) => formatted(asText(form), given),
};

function distinct(list: HclValue | undefined): HclValue | undefined {
  return Array.isArray(list) ? [...new Set(list)] : list;
}

/** The lists that `toset` has made. In a set, each value is its own key. */
const SETS = new WeakSet<HclValue[]>();

function setOf(list: HclValue | undefined): HclValue | undefined {
  const set = distinct(list);
  if (Array.isArray(set)) SETS.add(set);
  return set;
}

function valueIn(map: HclValue | undefined, key: string, otherwise: HclValue | undefined): HclValue | undefined {
  return Object.hasOwn(Object(map) as object, key) ? (map as HclObject)[key] : otherwise;
}

function flattened(value: HclValue): HclValue[] {
  return Array.isArray(value) ? value.flatMap(flattened) : [value];
}

/** Terraform's `format` with `%s`, `%d`, `%v` and `%02d`; `undefined` for other verbs, and for lists and maps. */
function formatted(form: string, given: HclValue[]): string | undefined {
  const verbs = [...form.matchAll(/%(?:[sdv]|0(\d)d)?/g)];
  const isKnown = verbs.every(([verb, width], at) => {
    const value = given[at];
    if (width !== undefined) return /^\d+$/.test(asText(value));
    return verb !== '%' && value !== undefined && (typeof value !== 'object' || value instanceof Open);
  });
  if (!isKnown) return undefined;
  return form.replaceAll(/%(?:[sdv]|0(\d)d)/g, (_, width = '0') => asText(given.shift()).padStart(Number(width), '0'));
}

function entriesOf(value: HclValue): [HclValue, HclValue][] | null {
  if (Array.isArray(value)) return value.map((item, at) => [SETS.has(value) ? item : at, item]);
  if (value === null || typeof value !== 'object' || value instanceof Open) return null;
  // Terraform goes through a map in the order of its keys.
  return Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

function calculated(sign: string, a: HclValue, b: HclValue | undefined): HclValue | undefined {
  if (sign === '!' && typeof a === 'boolean') return !a;
  if (sign === '==' || sign === '!=') return canCompare(a, b ?? null) ? (a === b) === (sign === '==') : undefined;
  if (typeof a === 'boolean' && typeof b === 'boolean') return sign === '&&' ? a && b : a || b;
  if (typeof a !== 'number') return undefined;
  if (b === undefined) return sign === '-' ? -a : undefined;
  if (typeof b !== 'number') return undefined;
  switch (sign) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '%':
      return a % b;
    default:
      return undefined;
  }
}

/** Whether `===` gives what Terraform's `==` does: both values are known, and at most one is a list or a map. */
function canCompare(...both: HclValue[]): boolean {
  return (
    both.every((value) => !(value instanceof Open || (typeof value === 'string' && value.includes('${')))) &&
    both.some((value) => value === null || typeof value !== 'object')
  );
}

function unescaped(text: string): string {
  const letters: Record<string, string> = { n: '\n', t: '\t', r: '\r' };
  return text
    .replaceAll(/\\(?:u([0-9a-f]{4})|U([0-9a-f]{8})|(.))/gi, (_, short?: string, long?: string, letter = '') => {
      const code = short ?? long;
      return code === undefined ? (letters[letter] ?? letter) : String.fromCodePoint(Number.parseInt(code, 16));
    })
    .replaceAll('$${', () => '${')
    .replaceAll('%%{', '%{');
}

function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) children.push(child);
  return children;
}
