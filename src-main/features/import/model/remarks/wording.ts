/**
 * How much a remark matters, the gravest first, with the `kind` that `--json` gives it. The short account has the first
 * four. The others are behind `--explain`.
 */
export const GRAVITIES = {
  /** The design lacks a stream, a consumer or a bucket. */
  missing: 'left out',
  /** The design lacks a limit. */
  limit: 'left out',
  /** A guess that changes what the design does, if it is wrong. */
  assumed: 'assumed',
  /** The design lacks a subject, a role or a setting that it could have. */
  'left out': 'left out',
  /** A default, or a guess that is nearly always right. */
  guessed: 'assumed',
  /** Something that a design has no place for. */
  ignored: 'left out',
  /** The design has it in another form. */
  changed: 'changed',
} as const;

export type Gravity = keyof typeof GRAVITIES;

/** An entry of a catalogue of remarks. */
export interface Wording<Text extends string = string> {
  gravity: Gravity;
  /**
   * `{name}` stands for that field of the remark's `about`, and `{places}` for the names of its places. A list is
   * joined with commas.
   */
  text: Text;
  /** Set for a phrase that names a lost setting, such as `replicas, which is no number`. Phrases are listed together. */
  isPhrase?: true;
  /** Set if the account joins the remarks that are about the same thing, or that agree in this field. */
  once?: true | string;
}

const wordingOf =
  (gravity: Gravity) =>
  <const Text extends string>(text: Text, options: Pick<Wording, 'once' | 'isPhrase'> = {}): Wording<Text> => ({
    gravity,
    text,
    ...options,
  });

/** The constructors of catalogue entries, one for each of `GRAVITIES`. */
export const as = {
  missing: wordingOf('missing'),
  assumed: wordingOf('assumed'),
  leftOut: wordingOf('left out'),
  guessed: wordingOf('guessed'),
  ignored: wordingOf('ignored'),
  changed: wordingOf('changed'),
  /** A setting that an imported item lacks. */
  detail: <const Text extends string>(text: Text) => wordingOf('left out')(text, { isPhrase: true }),
};
