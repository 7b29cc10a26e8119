import { COUNTER_KEYS, formOf, keyOf, numberOf, placeOf } from './ids.ts';
import { isOpenAt, type Input, type Output, type Work } from './work.ts';

/** What the outputs of one kind have in one field. */
export interface Column {
  /** Whether its value differs from output to output, as an id does and the name of a host does not. */
  varies: boolean;
  /** The fields of the inputs from which the program copies it. Only this rules out chance for a short word. */
  sources: ReadonlySet<number>;
  /** Whether a counter of the program's own would give the same numbers, and so tie outputs to the wrong inputs. */
  mayBeCounted: boolean;
}

interface Row {
  output: Output;
  mark: number;
  field: number;
  /** For each field of the inputs, the latest input that has the value there. */
  holders: Map<number, Input>;
  /** For each field, the delivery of that message whose answer is nearest to the output. */
  answered: Map<number, Input>;
  /** The fields in which several messages have the value, as after a result that was sent twice. */
  repeated: Set<number>;
}

/** Fewer values can agree by chance. */
const MIN_VALUES = 3;
/** A copied value has no input in at most this share of the outputs. */
const EXCEPTIONS = 0.05;
/** Outputs follow their inputs if they agree in order this well, and by so many standard deviations more than by chance. */
const [MIN_AGREEMENT, DEVIATIONS] = [0.4, 3];
/** After a fault, most messages can come twice, or wait in a buffer. Then only a nearly exact order shows a copy. */
const STRICT = { values: 7, agreement: 0.9 };

/** Tells a random id from the other words under its key, such as the version in a `traceparent`. */
export function columnOf(field: number): number {
  return 2 * keyOf(field) + Number(formOf(field) === 'random');
}

/** Reads one column of a sample of outputs, which is in the order of time. */
export function readColumn<I extends Input, O extends Output>(
  column: number,
  sample: readonly O[],
  work: Work<I, O>,
): Column {
  const rows = sample.flatMap((output): Row[] => {
    const at = output.ids.fields.findIndex((field) => columnOf(field) === column);
    const [mark, field] = [output.ids.marks[at], output.ids.fields[at]];
    if (mark === undefined || field === undefined) return [];
    const matches = work.matchesOf(output).filter((match) => match.mark === mark);
    const repeated = new Set(matches.flatMap(({ source, isUnique }) => (isUnique ? [] : source)));
    const unique = matches.filter(({ isUnique }) => isUnique);
    const distanceOf = ({ at, until }: Input) => Math.abs((until ?? at) - output.at);
    const answered = unique.map(
      ({ source, inputs }) => [source, inputs.reduce((a, b) => (distanceOf(b) < distanceOf(a) ? b : a))] as const,
    );
    const held = unique
      .map(({ source, inputs }) => [source, inputs.at(-1) as Input] as const)
      .sort(([, a], [, b]) => a.at - b.at);
    return [{ output, mark, field, holders: new Map(held), answered: new Map(answered), repeated }];
  });
  const values = new Set(rows.map(({ mark }) => mark)).size;
  const varies = values > 1 && values >= rows.length / 5;
  const sources = new Set(varies && values >= MIN_VALUES ? sourcesOf(rows) : []);
  const isCounting = rows.every(
    ({ mark, field }, at) =>
      formOf(field) === 'number' && (at === 0 || numberOf(mark) === numberOf(rows[at - 1]?.mark ?? 0) + 1),
  );
  // A counter of its own would not have the name that the input has for it, such as `order`.
  const key = keyOf(rows[0]?.field ?? 0);
  const isNamedAlike = sources.has(key) && placeOf(rows[0]?.field ?? 0) !== 'subject' && !COUNTER_KEYS.has(key);
  return { varies, sources, mayBeCounted: isCounting && !isNamedAlike && !areHandledInTurn(rows, sources) };
}

/**
 * The fields that explain the values. An amount also equals some order's number, but those orders are in no order. A
 * field that explains only some values counts only for those that no better field explains.
 */
function sourcesOf(rows: readonly Row[]): number[] {
  const heldIn = (source: number, among: readonly Row[]) => among.filter(({ holders }) => holders.has(source));
  const all = [...new Set(rows.flatMap(({ holders }) => [...holders.keys()]))].sort(
    (a, b) => heldIn(b, rows).length - heldIn(a, rows).length,
  );
  let left = rows;
  const sources = all.filter((source) => {
    const isExplained = ({ holders, repeated }: Row) => holders.has(source) || repeated.has(source);
    const among = rows.filter(isExplained).length >= rows.length * (1 - EXCEPTIONS) ? rows : left;
    const held = heldIn(source, among);
    const inputsIn = (part: 'holders' | 'answered') => held.map((row) => row[part].get(source) as Input);
    const isMostlyUnique = held.length >= Math.max(MIN_VALUES, among.filter(isExplained).length / 2);
    const isCopied =
      (isMostlyUnique && areInOrder(inputsIn('holders'), MIN_AGREEMENT)) ||
      (held.length >= STRICT.values && areInOrder(inputsIn('answered'), STRICT.agreement));
    if (!isCopied) return false;
    left = left.filter((row) => !isExplained(row));
    return true;
  });
  return left.length <= rows.length * EXCEPTIONS ? sources : [];
}

/** Whether inputs are about in the order in which they came, or in which they were answered (Kendall's tau). */
function areInOrder(inputs: readonly Input[], agreement: number): boolean {
  const { length } = inputs;
  const needed = Math.min(
    1,
    Math.max(agreement, DEVIATIONS * Math.sqrt((4 * length + 10) / (9 * length * (length - 1)))),
  );
  return [inputs.map(({ at }) => at), inputs.map(({ until }) => until ?? 0)].some((times) => {
    let [sum, pairs] = [0, 0];
    for (const [place, time] of times.entries()) {
      for (const later of times.slice(place + 1)) {
        if (later !== time) [sum, pairs] = [sum + Math.sign(later - time), pairs + 1];
      }
    }
    return pairs >= MIN_VALUES && sum >= needed * pairs;
  });
}

/**
 * Whether the inputs are done in the order of these outputs: each is answered before the next, or has its output before
 * the next arrives. Then even a counter would name the right one.
 */
function areHandledInTurn(rows: readonly Row[], sources: ReadonlySet<number>): boolean {
  const inputsOf = (row: Row | undefined) =>
    [...(row?.holders ?? [])].flatMap(([source, input]) => (sources.size === 0 || sources.has(source) ? input : []));
  return rows.every((row, at) =>
    inputsOf(row).some((input) =>
      inputsOf(rows[at + 1]).every(
        (next) => row.output.at < next.at || (isOpenAt(input, row.output.at) && isOpenAt(next, input.until ?? 0)),
      ),
    ),
  );
}
