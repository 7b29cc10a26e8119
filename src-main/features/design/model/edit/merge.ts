import { consumerName, type Design } from '../document.ts';
import { accountName } from '../isolation/accounts.ts';
import { coveringWildcards } from '../match/covering-wildcards.ts';
import { readersOf } from '../system/consumer-readers.ts';
import { applyChange, changeBetween, type Change, type EditStep } from './change.ts';
import { addSubjects } from './items.ts';
import { keepReaders, USE_FIELDS, withService, withUses } from './service-uses.ts';

type Merged = keyof typeof NAMES;

/** The key that identifies an item in each list. */
const NAMES = {
  placeholders: (placeholder: Design['placeholders'][number]) => placeholder.name,
  schemas: (schema: Design['schemas'][number]) => schema.name,
  streams: (stream: Design['streams'][number]) => stream.name,
  consumers: (consumer: Design['consumers'][number]) => `${consumer.stream}/${consumerName(consumer)}`,
  mappings: (mapping: Design['mappings'][number]) => `${mapping.account ?? ''} ${mapping.subject}`,
  roles: (role: Design['roles'][number]) => role.name,
};

/** Adds the items of `other` whose names `design` does not have yet. Does not change existing items. */
export function mergeDesign(design: Design, other: Design): Change {
  const missing = <L extends Merged>(list: L): Design[L] => {
    const nameOf = NAMES[list] as (item: unknown) => string;
    const names = new Set((design[list] as unknown[]).map(nameOf));
    const items = (other[list] as unknown[]).filter((item) => !names.has(nameOf(item)) && names.add(nameOf(item)));
    return items as Design[L];
  };
  const steps = (Object.keys(NAMES) as Merged[]).flatMap((list): EditStep[] => {
    const insert = missing(list);
    return insert.length === 0 ? [] : [{ list, at: design[list].length, remove: 0, insert } as EditStep];
  });
  const placeholders = [...design.placeholders, ...missing('placeholders')];
  const others = coveringWildcards([...design.subjects, ...other.subjects]);
  const subjects = addSubjects(
    { ...design, placeholders },
    other.subjects.filter((subject) => !others.has(subject)),
  );
  const items = { title: `Add ${other.name}`, steps: [...addAccounts(design, other), ...steps, ...subjects.steps] };
  const merged = applyChange(design, items).design;
  const used = keepReaders(design, addUses(merged, other), readersOf(other));
  return { ...items, steps: [...items.steps, ...changeBetween(merged, used, '').steps] };
}

/** Copies the `reads`, `puts` and `watches` entries of the services of `other` into the design's services. */
function addUses(design: Design, other: Design): Design {
  let next = design;
  for (const service of other.services ?? []) {
    for (const field of USE_FIELDS) {
      const uses = service[field];
      if (uses)
        next = withService(next, service.name, (own) =>
          withUses(own, field, [...new Set([...(own[field] ?? []), ...uses])]),
        );
    }
  }
  return next;
}

/**
 * Adds the accounts of `other` to `design`. If `design` has roles or mappings but no account yet, first adds an account
 * to hold those roles and mappings.
 */
function addAccounts(design: Design, other: Design): EditStep[] {
  const own = design.accounts ?? [];
  const added = (other.accounts ?? []).filter((account) => own.every(({ name }) => name !== account.name));
  if (added.length === 0) return [];
  const isNameless = own.length === 0 && design.roles.length + design.mappings.length > 0;
  return [{ field: 'accounts', value: [...(isNameless ? [{ name: accountName(design) }] : own), ...added] }];
}
