import { asText, calculated, entriesOf, FUNCTIONS, OF_TEXTS } from './hcl-functions.ts';
import { childrenOf, hasError, parseHcl, type Node } from './hcl-syntax.ts';
import { Open, type HclObject, type HclValue } from './hcl-values.ts';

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
  const { plain, heredocs, body, errorAt } = parseHcl(text);
  const blocks = body === null ? [] : new Module(plain, body, heredocs, onDefault, setVariables).blocks;
  return { blocks, errorAt };
}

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
