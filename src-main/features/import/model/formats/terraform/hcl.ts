import type { Expression } from './hcl-expressions.ts';
import { calculated, FUNCTIONS } from './hcl-functions.ts';
import { parseHcl, type WrittenBlock } from './hcl-syntax.ts';
import { withType } from './hcl-types.ts';
import { entriesOf, fitsText, isMap, lacks, Missing, Open, type HclObject, type HclValue } from './hcl-values.ts';

/** A block such as `resource "kafka_topic" "orders" { … }`. */
export interface HclBlock extends Pick<WrittenBlock, 'type' | 'labels' | 'offset' | 'isBroken'> {
  /** Evaluates the block's attributes. `own` holds the variables that exist only inside this block, such as `each`. */
  attributes(own?: HclObject): HclObject;
  blocks: HclBlock[];
}

type OnDefault = (variable: WrittenBlock, value: HclValue) => void;

/**
 * Reads the blocks of a Terraform module. Resolves references to variables with a default, to locals and to attributes
 * of resources. `errorAt` is the offset of the first syntax error, or `null`.
 *
 * @param text the text of one file or of several, because the files of a folder form one module
 * @param onDefault called when the default of a variable is used
 * @param setVariables the variables whose defaults do not count, because another file sets them
 */
export function readHcl(
  text: string,
  onDefault: OnDefault,
  setVariables: ReadonlySet<string> = new Set(),
): { blocks: HclBlock[]; errorAt: number | null } {
  const plain = text.replaceAll('\r\n', '\n');
  const { blocks, errorAt } = parseHcl(plain);
  const module = new Module(plain, blocks, onDefault, setVariables);
  return { blocks: blocks.map((block) => module.evaluated(block)), errorAt };
}

/**
 * Returns one entry for each instance that a block's `count` or `for_each` creates, up to `max`. The entry holds the
 * instance's `count` or `each` variable. If the number is unknown, there is one empty entry.
 */
export function instancesOf({ for_each: each, count }: HclObject, max: number): HclObject[] {
  if (/^\d+$/.test(String(count)))
    return Array.from({ length: Math.min(Number(count), max) }, (_, index) => ({ count: { index } }));
  if (!Array.isArray(each) && !isMap(each)) return [{}];
  const entries = Array.isArray(each) ? each.map((value) => [value, value] as const) : Object.entries(each);
  return entries.slice(0, max).map(([key, value]) => ({ each: { key, value } }));
}

/** The key or the index of an entry of `instancesOf`. */
export function keyOfInstance({ each, count }: HclObject): string | undefined {
  return isMap(each) ? String(each['key']) : isMap(count) ? String(count['index']) : undefined;
}

const MAX_STEPS = 500_000;
/** How deep an evaluation may go, also through references. Each level takes stack. */
const MAX_DEPTH = 400;
/**
 * The maximum length of a string or list. Without it, a chain of locals that each double the previous value would soon
 * fill the memory.
 */
const MAX_LENGTH = 100_000;

type Of<Is extends Expression['is']> = Extract<Expression, { is: Is }>;

class Module {
  readonly #text: string;
  readonly #onDefault: OnDefault;
  /** The locals, by references such as `local.a`. */
  readonly #locals = new Map<string, Expression>();
  /** The variables and the resources, by references such as `var.a` and `kafka_topic.a`. */
  readonly #named = new Map<string, WrittenBlock>();
  /** The references being evaluated, to detect cycles. */
  readonly #open = new Set<string>();
  #steps = 0;
  #depth = 0;

  constructor(text: string, blocks: readonly WrittenBlock[], onDefault: OnDefault, setVariables: ReadonlySet<string>) {
    this.#text = text;
    this.#onDefault = onDefault;
    for (const block of blocks.filter(({ isBroken }) => !isBroken)) {
      const [label = ''] = block.labels;
      if (block.type === 'locals') for (const [name, value] of block.attributes) this.#addLocal(`local.${name}`, value);
      else if (block.type === 'resource') this.#named.set(block.labels.join('.'), block);
      else if (block.type === 'variable' && !setVariables.has(label)) this.#named.set(`var.${label}`, block);
    }
  }

  evaluated(block: WrittenBlock): HclBlock {
    return {
      ...block,
      attributes: (own = {}) => this.#attributes(block, own),
      blocks: block.blocks.map((inner) => this.evaluated(inner)),
    };
  }

  /** Terraform refuses a local that is defined twice, so it has no known value. */
  #addLocal(name: string, value: Expression): void {
    this.#locals.set(name, this.#locals.has(name) ? { ...value, is: 'other' } : value);
  }

  #attributes({ attributes }: WrittenBlock, own: HclObject): HclObject {
    return Object.fromEntries([...attributes].map(([name, value]) => [name, this.#value(value, own)]));
  }

  #written({ from, to }: Expression): string {
    return this.#text.slice(from, to).replaceAll(/\s*\n\s*/g, ' ');
  }

  #value(expression: Expression, own: HclObject): HclValue {
    this.#depth += 1;
    const value = (this.#steps += 1) > MAX_STEPS || this.#depth > MAX_DEPTH ? undefined : this.#known(expression, own);
    this.#depth -= 1;
    const isTooLong = (typeof value === 'string' || Array.isArray(value)) && value.length > MAX_LENGTH;
    return value === undefined || isTooLong ? new Open(this.#written(expression)) : value;
  }

  /** The value of an expression; `undefined` if Jetlab cannot work it out. */
  #known(expression: Expression, own: HclObject): HclValue | undefined {
    const value = (inner: Expression): HclValue => this.#value(inner, own);
    switch (expression.is) {
      case 'literal':
        return expression.value;
      case 'name':
        return Object.hasOwn(own, expression.name) ? own[expression.name] : undefined;
      case 'group':
        return value(expression.inner);
      case 'list':
        return expression.items.map(value);
      case 'object':
        return mapOf(expression.entries.map(([key, inner]) => [String(value(key)), value(inner)]));
      case 'template': {
        const parts = expression.parts.map((part) => (typeof part === 'string' ? part : value(part)));
        // A value that is the only part of a text keeps its type, as in `"${var.subjects}"`.
        return parts.length === 1 ? parts[0] : parts.every(fitsText) ? parts.map(String).join('') : undefined;
      }
      case 'prefix': {
        const operand = value(expression.operand);
        if (expression.sign === '-') return typeof operand === 'number' ? -operand : undefined;
        return typeof operand === 'boolean' ? !operand : undefined;
      }
      case 'operation':
        return expression.rest.reduce<HclValue | undefined>(
          (sum, [sign, operand]) => (sum === undefined ? sum : calculated(sign, sum, value(operand))),
          value(expression.first),
        );
      case 'choice': {
        const condition = value(expression.condition);
        return typeof condition === 'boolean' ? value(condition ? expression.yes : expression.no) : undefined;
      }
      case 'path':
        return this.#path(expression, own);
      case 'loop':
        return this.#loop(expression, own);
      case 'call':
        return expression.name === 'try'
          ? expression.given.map(value).find((given) => !(given instanceof Missing))
          : FUNCTIONS.get(expression.name)?.(expression.given.map(value));
      case 'other':
        return undefined;
    }
  }

  /** Evaluates a value with the attributes and indexes after it: `local.topics["orders"].name`. */
  #path(path: Of<'path'>, own: HclObject): HclValue {
    const steps = path.steps.map((step) => String(this.#value(step, own)));
    const open = new Open(this.#written(path), steps);
    const root = path.of.is === 'name' && !Object.hasOwn(own, path.of.name) ? path.of.name : null;
    // Do not treat a missing attribute of a resource as an error: a resource also has computed attributes, such as
    // `id`.
    const isComplete = root === null || root === 'var' || root === 'local';
    let found = root === null ? this.#value(path.of, own) : this.#referred(`${root}.${steps[0]}`, steps[1]);
    for (const step of steps.slice(root === null ? 0 : 1)) {
      if (!isMap(found) && !Array.isArray(found)) return open;
      if (isComplete && lacks(found, step)) return new Missing(open.expression, steps);
      found = Object.hasOwn(found, step) ? (found as HclObject)[step] : undefined;
    }
    // Keep an unresolved reference to a stream resource, because its steps tell which stream a consumer is on.
    if (found instanceof Open) return isComplete && found.expression.startsWith('jetstream_stream.') ? found : open;
    return found === undefined ? open : found;
  }

  #loop({ names: [one = '', other], over, key, value, condition }: Of<'loop'>, own: HclObject): HclValue | undefined {
    const entries = entriesOf(this.#value(over, own));
    if (entries === null) return undefined;
    const results: [string, HclValue][] = [];
    for (const [at, item] of entries) {
      const inner = { ...own, ...(other === undefined ? { [one]: item } : { [one]: at, [other]: item }) };
      const isTaken = condition === undefined || this.#value(condition, inner);
      if (typeof isTaken !== 'boolean' || this.#steps > MAX_STEPS) return undefined;
      if (isTaken) results.push([key === undefined ? '' : String(this.#value(key, inner)), this.#value(value, inner)]);
    }
    return key === undefined ? results.map(([, result]) => result) : mapOf(results);
  }

  /**
   * Resolves `var.x`, `local.x` or `kafka_topic.x`. If a resource has several instances, the result has only the
   * instance whose key is `next`.
   */
  #referred(name: string, next: string | undefined): HclValue | undefined {
    if (this.#open.has(name)) return undefined;
    this.#open.add(name);
    try {
      const [local, block] = [this.#locals.get(name), this.#named.get(name)];
      if (block === undefined) return local && this.#value(local, {});
      if (block.type === 'variable') return this.#defaultOf(block);
      const attributes = this.#attributes(block, {});
      if (!('for_each' in attributes || 'count' in attributes)) return attributes;
      if (next === undefined) return undefined;
      const instance = instancesOf(attributes, MAX_LENGTH).find((own) => keyOfInstance(own) === next);
      return instance && { [next]: this.#attributes(block, instance) };
    } finally {
      this.#open.delete(name);
    }
  }

  #defaultOf(variable: WrittenBlock): HclValue | undefined {
    const evaluate = (expression: Expression): HclValue => this.#value(expression, {});
    const written = variable.attributes.get('default');
    const value = written === undefined ? null : withType(evaluate(written), variable.attributes.get('type'), evaluate);
    if (value === null || value instanceof Open) return undefined;
    this.#onDefault(variable, value);
    return value;
  }
}

/** A map with a key twice has no known value, so that the import names it and drops no entry in silence. */
function mapOf(entries: readonly [string, HclValue][]): HclObject | undefined {
  const map = Object.fromEntries(entries);
  return Object.keys(map).length === entries.length ? map : undefined;
}
