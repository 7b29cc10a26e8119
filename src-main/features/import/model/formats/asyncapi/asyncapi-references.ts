import { OWN_PARTS } from '#features/design/model/export/asyncapi.ts';
import { fields, text, type Fields } from '../../imported-design.ts';
import { listRemark, remark, type NamedLine, type Remark } from '../../remarks/remark.ts';
import { type LineOf } from '../../remarks/unused-fields.ts';

/** Follows `$ref` references inside the document, at most ten in a row, because they can form a cycle. */
export function resolve(root: Fields, value: unknown): Fields {
  let found = fields(value);
  for (let step = 0; step < 10; step += 1) {
    const ref = text(found['$ref']);
    if (ref === undefined || !ref.startsWith('#/')) return found;
    found = fields(targetOf(root, ref));
  }
  return found;
}

/** The value that a reference inside the document points to. Its path can lead through other references. */
function targetOf(root: Fields, ref: string): unknown {
  const keysOf = (path: string): string[] => path.slice(2).split('/').map(keyIn);
  let next: unknown = root;
  let rest = keysOf(ref);
  for (let jumps = 0; rest.length > 0;) {
    const [key = ''] = rest;
    const via = text(fields(next)['$ref']);
    if (typeof next === 'object' && next !== null && Object.hasOwn(next, key))
      [next, rest] = [(next as Fields)[key], rest.slice(1)];
    else if (via?.startsWith('#/') === true && jumps < 10)
      [next, rest, jumps] = [root, [...keysOf(via), ...rest], jumps + 1];
    else return undefined;
  }
  return next;
}

/** Reports the references in `value` whose targets the file lacks, with their lines. */
export function missingTargets(root: Fields, value: unknown, lineOf: LineOf): Remark[] {
  const places = openReferences(root, value).map((one): NamedLine => [String(one['$ref']), lineOf(one, '$ref')]);
  return listRemark('missing-targets', places);
}

/**
 * Lists the maps whose `$ref` cannot be resolved: to another file or a missing component. Other local references are
 * not checked, because they can be relative to their schema.
 */
function openReferences(root: Fields, value: unknown): Fields[] {
  if (typeof value !== 'object' || value === null) return [];
  const ref = text(fields(value)['$ref']) ?? '#';
  const isOpen = !ref.startsWith('#') || (ref.startsWith('#/components/') && targetOf(root, ref) === undefined);
  return isOpen ? [fields(value)] : Object.values(value).flatMap((inner) => openReferences(root, inner));
}

/**
 * Reports the fields beside a `$ref`, which have no effect, and the local references that do not resolve to a map. Does
 * not check schemas and examples. `missingTargets` reports missing components.
 */
export function unfollowedReferences(root: Fields, lineOf: LineOf): Remark[] {
  const remarksIn = (value: unknown, key: string): Remark[] => {
    if (typeof value !== 'object' || value === null || key === 'x-example' || key === OWN_PARTS) return [];
    if (value === fields(root['components'])['schemas']) return [];
    const { $ref: ref, ...others } = fields(value);
    const isSchema = key === 'payload' && !/^#\/components\/schemas\/[^/]+$/.test(String(ref));
    if (isSchema) return [];
    if (typeof ref !== 'string' || !ref.startsWith('#'))
      return Object.entries(value).flatMap(([name, inner]) => remarksIn(inner, name));
    const lost = Object.keys(others).map((name) => remark('beside-reference', lineOf(value, name), { name }));
    const isReported = ref.startsWith('#/components/') && targetOf(root, ref) === undefined;
    const isLost = !ref.startsWith('#/') || targetOf(root, ref) === undefined || '$ref' in resolve(root, value);
    const isOwn = isLost && !isReported && key !== 'channel' && key !== 'payload';
    return isOwn ? [...lost, remark('broken-reference', lineOf(value, '$ref'), { ref })] : lost;
  };
  return remarksIn(root, '');
}

/**
 * Reports the references of imported schemas that lead to other parts of the document. A design has only the named
 * schemas, so such a reference leads nowhere in it.
 */
export function lostTargets(root: Fields, schemas: readonly unknown[], lineOf: LineOf): Remark[] {
  const placesIn = (value: unknown, schema: Fields): NamedLine[] => {
    if (typeof value !== 'object' || value === null) return [];
    const ref = text(fields(value)['$ref']) ?? '';
    const isReported = ref.startsWith('#/components/') && targetOf(root, ref) === undefined;
    const isLost = /^#\/(?!components\/schemas\/)/.test(ref) && !isReported && targetOf(schema, ref) === undefined;
    return isLost ? [[ref, lineOf(value, '$ref')]] : Object.values(value).flatMap((inner) => placesIn(inner, schema));
  };
  const places = schemas.flatMap((schema) => placesIn(schema, fields(schema)));
  return listRemark('lost-targets', places);
}

/** Reports the components that nothing refers to, except schemas. All schemas are imported, even unused ones. */
export function unusedComponents(root: Fields, lineOf: LineOf): Remark[] {
  const components = fields(root['components']);
  const used = new Set<string>();
  // `inlineBindings` has replaced the reference to one protocol of a binding with its target.
  const bound = new Set<unknown>();
  const walk = (value: unknown, isInBinding: boolean): void => {
    if (typeof value !== 'object' || value === null) return;
    const [, place, part, name = ''] = text(fields(value)['$ref'])?.split('/') ?? [];
    if (isInBinding) bound.add(value);
    // The import takes no message from a binding.
    if (place === 'components' && (!isInBinding || part?.endsWith('Bindings'))) used.add(`${part} ${keyIn(name)}`);
    for (const [key, inner] of Object.entries(value)) walk(inner, isInBinding || key === 'bindings');
  };
  walk(root, false);
  return ['channels', 'operations', 'messages', 'parameters', 'channelBindings', 'operationBindings'].flatMap((part) =>
    Object.entries(fields(components[part]))
      .filter(([name]) => !used.has(`${part} ${name}`))
      .filter(([, own]) => !part.endsWith('Bindings') || !Object.values(fields(own)).some((one) => bound.has(one)))
      .map(([name]) => remark('unused-component', lineOf(components[part], name), { part, name })),
  );
}

/** Decodes one segment of a reference into a key. References are URIs, so braces can be percent-encoded. */
export function keyIn(part: string): string {
  return decoded(part).replaceAll('~1', '/').replaceAll('~0', '~');
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    // Decoding failed, so the percent sign is part of the name.
    return part;
  }
}

/** For each key, the part of `components` that a reference below it must point to. */
const PARTS = new Map([
  ['channels', 'channels'],
  ['operations', 'operations'],
  ['publish', 'operations'],
  ['subscribe', 'operations'],
  ['message', 'messages'],
  ['messages', 'messages'],
  ['oneOf', 'messages'],
  ['parameters', 'parameters'],
]);

/** Reports the references to another kind of component than their place takes, such as a schema for a message. */
export function misplacedReferences(holder: unknown, lineOf: LineOf): Remark[] {
  return Object.entries(fields(holder)).flatMap(([key, value]) => {
    const wanted = PARTS.get(key);
    if (wanted === undefined) return key === 'components' ? misplacedReferences(value, lineOf) : [];
    const owners: unknown[] = /s$|Of$/.test(key) ? Object.values(value ?? {}) : [value];
    return owners.flatMap((owner) => {
      const [ref = '', part = wanted] = /^#\/components\/(\w+)\/[^/]+$/.exec(text(fields(owner)['$ref']) ?? '') ?? [];
      if (part === wanted) return misplacedReferences(owner, lineOf);
      return remark('misplaced-reference', lineOf(owner, '$ref'), { ref, wanted });
    });
  });
}
