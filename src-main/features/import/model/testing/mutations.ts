import { parse, stringify } from 'yaml';

/** A sample with one change, as the text of a file. */
export interface Mutant {
  /** What was changed, for the message of a failed test. */
  title: string;
  text: string;
  /** The lines of the change. */
  lines: number[];
  /** The keys on the path to the changed value, the innermost last. */
  keys: string[];
  /**
   * The strings from the mutation that the design must contain, unless the import's report mentions the mutated value.
   */
  texts: string[];
  /**
   * An equivalent file in the usual spelling or letter case. The mutant is allowed to give the same design as that
   * file.
   */
  sameAs?: string;
}

export type Syntax = 'yaml' | 'json';
type Path = (string | number)[];

const MARK = 'MUTATED';
const IN_JSON = [
  '4711',
  '1.10',
  '1234567890123456789',
  'true',
  '"zqx"',
  '["zqx"]',
  '[["zqx"]]',
  '{"zqx": "zqy"}',
  '[{"zqx": "zqy"}]',
];
/** Empty values. They only have to be imported without breaking the import or making it invent a string. */
const EMPTY = ['null', '[null]', '{}'];
const IN_YAML = ['007', '1e3', '0x10', 'True', 'no', '2031-02-03', '[001, 1.10]', '{zqx: 1.10}'];

const isHolder = (value: unknown): value is Record<string | number, unknown> =>
  typeof value === 'object' && value !== null;
const print = (value: unknown, syntax: Syntax): string =>
  syntax === 'json' ? JSON.stringify(value, null, 2) : stringify(value, { aliasDuplicateObjects: false });

/** Whether `written` and `value` are both numbers or both booleans. A number too long for a design does not count. */
function isSameType(value: unknown, written: string): boolean {
  return /^(?:number|boolean)$/.test(typeof value) && typeof parse(written) === typeof value && written.length < 16;
}

function placesIn(value: unknown, path: Path = []): { path: Path; value: unknown }[] {
  if (!isHolder(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const own = [...path, Array.isArray(value) ? Number(key) : key];
    return [{ path: own, value: inner }, ...placesIn(inner, own)];
  });
}

/**
 * Returns a copy of the sample in which the entry at the given path is replaced by the entries that `change` returns.
 */
function changed(
  sample: unknown,
  [key, ...rest]: Path,
  change: (key: string, value: unknown) => [string, unknown][],
): unknown {
  const entries = Object.entries(sample as object).flatMap(([own, value]): [string, unknown][] => {
    if (own !== String(key)) return [[own, value]];
    return rest.length === 0 ? change(own, value) : [[own, changed(value, rest, change)]];
  });
  return Array.isArray(sample) ? entries.map(([, value]) => value) : Object.fromEntries(entries);
}

/**
 * Mutates each value of a sample in each of these ways: another type, another spelling, an unknown key beside it, its
 * key twice, and its key in another letter case.
 */
export function mutantsOf(sample: object, syntax: Syntax): Mutant[] {
  const original = print(sample, syntax);
  return placesIn(sample).flatMap(({ path, value }) => {
    const key = path.at(-1);
    const keys = path.filter((step) => typeof step === 'string');
    const printWith = (change: Parameters<typeof changed>[2]): string => print(changed(sample, path, change), syntax);
    const valueMarked = printWith((own) => [[own, MARK]]);
    /** `marked` has `MARK` where `written` goes. */
    const mutant = (written: string, marked: string, more: Partial<Mutant>): Mutant => {
      const line = marked.slice(0, marked.indexOf(MARK)).split('\n').length;
      const text = marked.replace(new RegExp(`"?${MARK}"?`), () => written);
      return { title: `${path.join('.')} ← ${written}`, text, lines: [line], keys, texts: [], ...more };
    };
    const quoted = (text: string): string => JSON.stringify(text);
    const values = (syntax === 'json' ? [...IN_JSON, ...EMPTY] : IN_YAML).map((written) =>
      mutant(written, valueMarked, {
        texts: written.replace('null', '').match(/[\w.-]+/g) ?? [],
        ...(isSameType(value, written) && {
          sameAs: printWith((own) => [[own, parse(written)]]),
        }),
      }),
    );
    const cases = typeof value === 'string' && /^[a-z]+$/.test(value) ? [value.toUpperCase()] : [];
    const ofValue = cases.map((upper) => mutant(quoted(upper), valueMarked, { texts: [upper], sameAs: original }));
    if (typeof key !== 'string') return [...values, ...ofValue];
    const upper = key.replace(/[a-z]/, (letter) => letter.toUpperCase());
    const withKey = (written: string, more: Partial<Mutant>, first: boolean): Mutant =>
      mutant(
        quoted(written),
        printWith((own, kept) =>
          first
            ? [
                [MARK, 'zqy'],
                [own, kept],
              ]
            : [[MARK, kept]],
        ),
        { keys: [...keys.slice(0, -1), written], ...more },
      );
    return [
      ...values,
      ...ofValue,
      withKey('zqx', { texts: ['zqy'] }, true),
      withKey(key, { texts: ['zqy'] }, true),
      ...(upper === key
        ? []
        : [withKey(upper, { texts: ['zqy'] }, true), withKey(upper, { texts: [upper], sameAs: original }, false)]),
    ];
  });
}

/**
 * Duplicates each list item that is a map, and changes one string in the copy (the twin). Most twins therefore have the
 * same name as their original.
 */
export function twinsOf(sample: object, syntax: Syntax): Mutant[] {
  return placesIn(sample)
    .filter(({ path, value }) => typeof path.at(-1) === 'number' && isHolder(value))
    .flatMap(({ path, value }) =>
      placesIn(value)
        .filter((inner) => typeof inner.value === 'string')
        .map((inner) => {
          const twin = changed(value, inner.path, (own) => [[own, 'zqx']]);
          const text = print(
            changed(sample, path, (own, kept) => [
              [own, kept],
              [own, twin],
            ]),
            syntax,
          );
          const keys = [...path, ...inner.path].filter((step) => typeof step === 'string');
          const line = text.slice(0, text.indexOf('zqx')).split('\n').length;
          return {
            title: `a twin of ${path.join('.')} with another ${inner.path.join('.')}`,
            text,
            lines: [line],
            keys,
            texts: ['zqx'],
          };
        }),
    );
}
