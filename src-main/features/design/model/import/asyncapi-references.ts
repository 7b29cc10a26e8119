import { fields, text, type Fields } from './imported-design.ts';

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

/** The value that a reference inside the document points to. */
function targetOf(root: Fields, ref: string): unknown {
  let next: unknown = root;
  for (const key of ref.slice(2).split('/').map(keyIn))
    next = typeof next === 'object' && next !== null && Object.hasOwn(next, key) ? (next as Fields)[key] : undefined;
  return next;
}

/**
 * Lists the `$ref`s that cannot be resolved: those to other files and to missing components. Other local references are
 * not checked, because they can be relative to their schema.
 */
export function openReferences(root: Fields, value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const ref = text(fields(value)['$ref']) ?? '#';
  const isOpen = !ref.startsWith('#') || (ref.startsWith('#/components/') && targetOf(root, ref) === undefined);
  return isOpen ? [ref] : Object.values(value).flatMap((inner) => openReferences(root, inner));
}

/** The components that nothing refers to, such as `['messages', 'Paid']`. The design has all schemas anyway. */
export function unusedComponents(root: Fields): [part: string, name: string][] {
  const used = new Set<string>();
  const walk = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const [, place, part, name = ''] = text(fields(value)['$ref'])?.split('/') ?? [];
    if (place === 'components') used.add(`${part} ${keyIn(name)}`);
    Object.values(value).forEach(walk);
  };
  walk(root);
  return ['channels', 'operations', 'messages', 'parameters'].flatMap((part) =>
    Object.keys(fields(fields(root['components'])[part]))
      .filter((name) => !used.has(`${part} ${name}`))
      .map((name): [string, string] => [part, name]),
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
