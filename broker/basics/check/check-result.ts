import { z } from 'zod';

/** A labelled figure that supports a statement, such as `num_pending` and `3`. */
export const Figure = z.object({ label: z.string(), value: z.string() });
export type Figure = z.infer<typeof Figure>;

/**
 * The result of a check that has ruled out the problem it looks for. `evidence` has at least one figure that shows
 * this.
 */
export const RuledOut = z.object({
  result: z.literal('ruled-out'),
  /** What the figures show, as a sentence: "It is not paused." */
  text: z.string(),
  evidence: z.tuple([Figure], Figure),
});
export type RuledOut = z.infer<typeof RuledOut>;

/** The check could not be made. The problem may or may not be there. */
export const NotChecked = z.object({
  result: z.literal('not-checked'),
  /** What is unknown, as a phrase: "Whether a permission is missing". */
  text: z.string(),
  /** Why the check could not be made, as a clause: "Jetlab cannot read the logs of these servers". */
  because: z.string(),
});
export type NotChecked = z.infer<typeof NotChecked>;

/** The check has found the problem. */
export const Found = z.object({ result: z.literal('found'), text: z.string(), evidence: z.array(Figure) });
export type Found = z.infer<typeof Found>;

/**
 * The result of one check for a problem, for example in `jetlab why` or in the audit. Only `ruled-out` may be shown as
 * "ok" or "passed". If a check did not find its problem but has no figures that exclude it, the result is
 * `not-checked`.
 */
export const CheckResult = z.discriminatedUnion('result', [Found, RuledOut, NotChecked]);
export type CheckResult = z.infer<typeof CheckResult>;

/**
 * Figures by their labels. The type excludes `null` and `undefined`, so a figure that was not read cannot serve as
 * evidence.
 */
export type Figures = Readonly<Record<string, string | number | boolean>>;

export function toFigures(figures: Figures): Figure[] {
  return Object.entries(figures).map(([label, value]) => ({ label, value: String(value) }));
}

export function found(text: string, figures: Figures = {}): Found {
  return { result: 'found', text, evidence: toFigures(figures) };
}

/**
 * Returns the result "ruled out". It needs at least one figure: an empty object literal does not compile, and an object
 * that is empty at run time throws.
 */
export function ruledOut<F extends Figures>(text: string, figures: keyof F extends never ? never : F): RuledOut {
  const [first, ...more] = toFigures(figures);
  if (first === undefined) throw new Error(`No figure shows this: ${text}`);
  return { result: 'ruled-out', text, evidence: [first, ...more] };
}

export function notChecked(text: string, because: string): NotChecked {
  return { result: 'not-checked', text, because };
}
