import { remark, type Remark } from '../remarks/remark.ts';
import type { ImportSource } from '../source/source.ts';
import { respelledIn, respelledRemarks, type Respelled } from './respelled-numbers.ts';
import { shapeOf, type Shape } from './shape.ts';

const MAX_REMARKS = 100;

interface Options {
  /** The documents that the importer reads, if not all. */
  documents?: readonly unknown[];
  /** Finds the line of a key. Needed if `documents` are not the source's own documents. */
  lineOf?: ImportSource['lineOf'];
  /** Whether a string is a template for a value that is filled in later. Such a string is accepted for any type. */
  isOpen?: (text: string) => boolean;
  /**
   * Whether the importer copies numbers into the design unchecked, as it does in a schema. If so, each number whose
   * spelling changes when it is parsed, such as `007`, is reported.
   */
  takesNumbers?: boolean;
}

/**
 * Corrects the types in a source's documents, so that the importer needs no type checks of its own. Where a string is
 * expected, a number or boolean is replaced by its source text, such as `007`. Any other value of a wrong type is
 * removed and reported. This modifies the documents in place, so call it only after the format is recognized.
 *
 * @param used the fields that the importer reads, as `shapeOf` takes them
 */
export function conform(source: ImportSource, used: readonly string[], options: Options = {}): Remark[] {
  const { documents = source.documents, lineOf = source.lineOf, isOpen = () => false, takesNumbers = false } = options;
  const remarks: Remark[] = [];
  const numbers: Respelled[] = [];
  /** Returns whether the value can stay. */
  const fit = (holder: object, key: string | number, shape: Shape, path: string): boolean => {
    const value: unknown = Reflect.get(holder, key);
    const isItem = Array.isArray(holder);
    if (takesNumbers && (shape.isWhole || shape.scalar === 'number')) numbers.push(...respelledIn(source, holder, key));
    if (shape.isWhole || (value === null && !isItem) || (typeof value === 'string' && isOpen(value))) return true;
    const refuse = (found: string): false => {
      const [place, expected] = isItem ? [`An item of ${path}`, itemOf(shape)] : [path, wholeOf(shape)];
      const line = lineOf(holder, key);
      remarks.push(remark('wrong-type', line, { path: place, found, expected }));
      return false;
    };
    if (value === null) return refuse('empty');
    if (Array.isArray(value)) {
      if (shape.list === 'no' || isItem) return value.length > 0 && refuse('a list');
      const kept = [...value.keys()].filter((at) => fit(value, at, shape, path));
      if (kept.length < value.length)
        Reflect.set(
          holder,
          key,
          kept.map((at): unknown => value[at]),
        );
      return true;
    }
    const isAllowed = isItem || shape.list !== 'yes';
    if (typeof value === 'object') {
      if (!isAllowed || shape.inner.size === 0) return Object.keys(value).length > 0 && refuse('a map');
      fitFields(value, shape, `${path}.`);
      return true;
    }
    const { scalar } = shape;
    const isNumber = scalar === 'number' && typeof value === 'number';
    if (isAllowed && isNumber) return true;
    const written = source.writtenOf(holder, key) ?? String(value);
    const isText = scalar === 'text' || (Array.isArray(scalar) && scalar.includes(written));
    if (isAllowed && isText) return Reflect.set(holder, key, written);
    return written !== '' && refuse(typeof value === 'string' ? `“${written}”` : written);
  };
  const fitFields = (map: object, { inner }: Shape, path: string): void => {
    for (const key of Object.keys(map)) {
      const shape = inner.get(key) ?? inner.get('*');
      if (shape !== undefined && !fit(map, key, shape, path + key)) Reflect.deleteProperty(map, key);
    }
  };
  const root = shapeOf(used);
  for (const document of documents) {
    if (Array.isArray(document)) fit({ list: document }, 'list', root, 'the list');
    else if (typeof document === 'object' && document !== null) fitFields(document, root, '');
  }
  remarks.push(...respelledRemarks(numbers));
  const more = remarks.splice(MAX_REMARKS);
  return more.length === 0 ? remarks : [...remarks, remark('more-wrong-types', null, { count: more.length })];
}

function itemOf({ scalar, inner }: Shape): string {
  const single = typeof scalar === 'string' ? [`a ${scalar}`] : (scalar ?? []);
  return [...single, ...(inner.size > 0 ? ['a map'] : [])].join(' or ');
}

function wholeOf(shape: Shape): string {
  return { no: itemOf(shape), yes: 'a list', may: `${itemOf(shape)} or a list` }[shape.list];
}
