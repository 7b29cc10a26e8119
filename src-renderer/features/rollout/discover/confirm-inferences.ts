import type { OutputOf } from '#features/contracts.ts';
import type { Design, PlannedSubject } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { replaceSubjects } from '#features/design/model/flow/edit-handlers.ts';

type Inference = OutputOf<'design.discover'>['inferences'][number];

interface Confirmed {
  /** Maps the name that Jetlab inferred for a placeholder to the name that the user chose instead. */
  names: Readonly<Record<string, string>>;
  /**
   * The names of the inferred placeholders that the user rejected. The subjects keep their literal tokens in those
   * positions.
   */
  literal: ReadonlySet<string>;
}

/**
 * Applies the user's decisions to a discovered design: renames the inferred placeholders, or turns them back into
 * literals. An invalid name falls back to the inferred one.
 */
export function confirmInferences(design: Design, inferences: readonly Inference[], confirmed: Confirmed): Design {
  const taken = new Set(inferences.map((inference) => inference.name));
  const names = new Map<string, string>();
  for (const { name } of inferences) {
    const wanted = (confirmed.names[name] ?? name).trim();
    const isFree = wanted === name || (/^[^{}.\s*>]+$/.test(wanted) && !taken.has(wanted));
    names.set(name, isFree ? wanted : name);
    taken.add(names.get(name) ?? name);
  }
  const values = new Map(
    inferences.flatMap((inference) =>
      confirmed.literal.has(inference.name) ? [[inference.name, inference.values] as const] : [],
    ),
  );
  const next = new Map<number, PlannedSubject[]>();
  for (const [at, item] of design.subjects.entries()) {
    const subjects = spread(item.subject, values).map((subject) => renamed(subject, names));
    const rate = item.rate === undefined ? {} : { rate: item.rate / subjects.length };
    next.set(
      at,
      subjects.map((subject) => ({ ...item, ...rate, subject })),
    );
  }
  const placeholders = design.placeholders
    .filter((placeholder) => !confirmed.literal.has(placeholder.name))
    .map((placeholder) => ({ ...placeholder, name: names.get(placeholder.name) ?? placeholder.name }));
  const { design: changed } = applyChange(design, { title: '', steps: replaceSubjects(design, next) });
  return { ...changed, placeholders };
}

function spread(subject: string, values: ReadonlyMap<string, readonly string[]>): string[] {
  return subject.split('.').reduce<string[]>(
    (heads, token, at) => {
      const choices = values.get(/^\{(.+)\}$/.exec(token)?.[1] ?? '') ?? [token];
      return heads.flatMap((head) => choices.map((choice) => (at === 0 ? choice : `${head}.${choice}`)));
    },
    [''],
  );
}

function renamed(subject: string, names: ReadonlyMap<string, string>): string {
  return subject.replaceAll(/\{([^{}.]+)\}/g, (whole, name: string) => {
    const next = names.get(name);
    return next === undefined ? whole : `{${next}}`;
  });
}
