import { consumerName } from '#features/design/model/document.ts';
import { fields, type PartialImport } from '../imported-design.ts';
import type { ImportSource } from '../source/source.ts';
import type { Kind } from '../values/field-names.ts';
import { isNoName } from '../values/plain-names.ts';
import { listRemark, type NamedLine, type Reason, type Remark } from './remark.ts';
import { wordingOf } from './sentence.ts';

/** A name that its key or its title calls a stream or a consumer. */
export interface NamedAsset {
  kind: Kind;
  name: string;
  line: number | null;
}

/** Which kind of name a key such as `stream_name` or `Durable consumer` has; `null` for any other key. */
export function kindOfKey(key: string): Kind | null {
  const words = key.replaceAll(/(?<=[a-z])(?=[A-Z])|[_.-]/g, ' ').toLowerCase();
  const [, word] =
    /^(?!max\b|num\b|.*\b(?:kafka|cloud)\b)(?:.* )?(stream|consumer|durable)s?(?: names?)?$/.exec(words) ?? [];
  return word === undefined ? null : word === 'stream' ? 'stream' : 'consumer';
}

/** The streams and consumers that the keys of a YAML or JSON text name. */
export function assetsNamedIn(source: ImportSource): NamedAsset[] {
  const assetsIn = (holder: unknown, outer: Kind | null): NamedAsset[] =>
    Object.entries(typeof holder === 'object' ? (holder ?? {}) : {}).flatMap(([key, value]) => {
      const kind = Array.isArray(holder) || key === 'name' ? outer : kindOfKey(key);
      if (typeof value !== 'string') return assetsIn(value, kind);
      const line = source.lineOf(holder, holder === fields(holder) ? key : Number(key));
      return kind === null ? [] : { kind, name: value, line };
    });
  return source.documents.flatMap((document) => assetsIn(document, null));
}

/** Names those of some streams and consumers that a design lacks, and that no entry of its import has. */
export function missingAssets(
  assets: readonly NamedAsset[],
  { design, lines = [], remarks = [] }: Omit<PartialImport, 'kind'>,
): Remark[] {
  const known = new Set(
    [
      ...design.streams.map(({ name }) => name),
      ...design.consumers.map(consumerName),
      ...remarks.flatMap((one) => (wordingOf(one).gravity === 'missing' ? namesIn(one) : [])),
      ...lines.flatMap(({ found, why }) =>
        why.some((one) => wordingOf(one).gravity === 'missing')
          ? [found, ...why.flatMap(namesIn)].flatMap((text) => text.split(/[ /]/))
          : [],
      ),
    ].map((name) => name.toLowerCase()),
  );
  const missing = assets.filter(
    ({ name }) => /^[A-Za-z][\w-]*$/.test(name) && !isNoName(name) && !known.has(name.toLowerCase()),
  );
  return listRemark(
    'only-named',
    missing.map(({ kind, name, line }): NamedLine => [`${kind} ${name}`, line]),
  );
}

function namesIn({ about }: Reason): string[] {
  return Object.values(about).flat().map(String);
}
