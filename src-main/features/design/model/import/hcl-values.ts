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
