/**
 * A node in the token tree of a `PatternIndex`. The index finds the patterns that overlap with a subject, with the same
 * result as calling `subjectsCollide` on each pattern. For 10,000 subjects and hundreds of patterns, it is thousands of
 * times faster.
 */
interface Node<T> {
  next: Map<string, Node<T>>;
  /** Values of patterns that end here. */
  here: Set<T> | null;
}

export class PatternIndex<T> {
  readonly #root: Node<T> = { next: new Map(), here: null };
  #size = 0;

  get size(): number {
    return this.#size;
  }

  add(pattern: string, value: T): void {
    let node = this.#root;
    for (const token of pattern.split('.')) {
      let next = node.next.get(token);
      if (next === undefined) {
        next = { next: new Map(), here: null };
        node.next.set(token, next);
      }
      node = next;
    }
    node.here ??= new Set();
    if (!node.here.has(value)) this.#size += 1;
    node.here.add(value);
  }

  remove(pattern: string, value: T): void {
    const path: [Node<T>, string][] = [];
    let node = this.#root;
    for (const token of pattern.split('.')) {
      const next = node.next.get(token);
      if (next === undefined) return;
      path.push([node, token]);
      node = next;
    }
    if (node.here?.delete(value) !== true) return;
    this.#size -= 1;
    if (node.here.size === 0) node.here = null;
    for (const [parent, token] of path.toReversed()) {
      const child = parent.next.get(token);
      if (child === undefined || child.here !== null || child.next.size > 0) return;
      parent.next.delete(token);
    }
  }

  /** Returns the values whose pattern overlaps with `pattern`. */
  colliding(pattern: string): Set<T> {
    const found = new Set<T>();
    this.#collide(this.#root, pattern.split('.'), 0, found);
    return found;
  }

  /** Whether any stored pattern overlaps with `pattern`. Stops at the first match. */
  hasColliding(pattern: string): boolean {
    return this.#meets(this.#root, pattern.split('.'), 0);
  }

  #collide(node: Node<T>, tokens: readonly string[], at: number, found: Set<T>): void {
    const token = tokens[at];
    if (token === undefined) {
      take(node, found);
      return;
    }
    const tail = node.next.get('>');
    if (tail !== undefined) take(tail, found);
    if (token === '>') {
      for (const next of node.next.values()) this.#takeAll(next, found);
      return;
    }
    if (token === '*') {
      for (const [key, next] of node.next) if (key !== '>') this.#collide(next, tokens, at + 1, found);
      return;
    }
    const star = node.next.get('*');
    if (star !== undefined) this.#collide(star, tokens, at + 1, found);
    const same = node.next.get(token);
    if (same !== undefined) this.#collide(same, tokens, at + 1, found);
  }

  #meets(node: Node<T>, tokens: readonly string[], at: number): boolean {
    const token = tokens[at];
    if (token === undefined) return node.here !== null;
    if (node.next.has('>')) return true;
    if (token === '>') return node.next.size > 0;
    if (token === '*') {
      for (const next of node.next.values()) if (this.#meets(next, tokens, at + 1)) return true;
      return false;
    }
    const star = node.next.get('*');
    if (star !== undefined && this.#meets(star, tokens, at + 1)) return true;
    const same = node.next.get(token);
    return same !== undefined && this.#meets(same, tokens, at + 1);
  }

  #takeAll(node: Node<T>, found: Set<T>): void {
    take(node, found);
    for (const next of node.next.values()) this.#takeAll(next, found);
  }
}

function take<T>(node: Node<T>, found: Set<T>): void {
  if (node.here !== null) for (const value of node.here) found.add(value);
}
