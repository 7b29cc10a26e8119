import { tokenOf } from '#basics/subject/tokens.ts';
import { type Design, type Placeholder, type PlannedSubject } from '#features/design/model/document.ts';
import { subjectsUnder, tokenTreeOf, type TokenTree } from '#features/design/model/tree/token-tree.ts';
import { count } from '#renderer/ui/figures.ts';
import type { Lane, RowFacts } from '../map/map-facts.ts';
import type { Placed } from '../map/map-layout.ts';
import { coverSource, factsOfBranch, factsOfSubject, lanesOf, type CoverSource } from './cover.ts';

/**
 * A design with the derived data that its views need. Expensive parts are computed only for the visible items, and
 * cached.
 */
export interface DesignModel {
  design: Design;
  /** The names of the streams that exist on the cluster. */
  live: ReadonlySet<string>;
  tree: TokenTree;
  lanes: readonly Lane[];
  source: CoverSource;
  placeholders: ReadonlyMap<string, Placeholder>;
  subjectAt(path: string): PlannedSubject | undefined;
  factsOf(at: Placed): RowFacts;
  factsOfSubject(subjectIndex: number): RowFacts;
}

/** The last sampled rates, by index in the list of subjects; `null` while nothing is sampled. */
export type Rates = ReadonlyMap<number, number> | null;

/**
 * Builds the view model of a design. Reuses the token tree, lanes and coverage of `before` if their inputs are
 * unchanged.
 */
export function modelOf(design: Design, live: ReadonlySet<string>, rates: Rates, before?: DesignModel): DesignModel {
  const tree =
    before && sameSubjects(before.design.subjects, design.subjects) ? before.tree : tokenTreeOf(design.subjects);
  const isSameLanes = before?.design.streams === design.streams && before.live === live;
  const lanes = isSameLanes ? before.lanes : lanesOf(design, live);
  const source = before && sameCover(before.design, design) ? before.source : coverSource(design);
  const known = new Map<number, RowFacts>();
  const branches = new Map<string, RowFacts>();

  const ofSubject = (subjectIndex: number): RowFacts => {
    const facts = known.get(subjectIndex);
    if (facts) return facts;
    const made = factsOfSubject(
      design.subjects[subjectIndex]!,
      source,
      rates === null ? null : (rates.get(subjectIndex) ?? 0),
    );
    known.set(subjectIndex, made);
    return made;
  };
  const ofBranch = (at: Placed): RowFacts => {
    const facts = branches.get(at.node.path);
    if (facts) return facts;
    const indexes = subjectsUnder(at.node);
    let critical = 0;
    let tolerant = 0;
    let rate = 0;
    for (const subjectIndex of indexes) {
      const { durability } = design.subjects[subjectIndex]!;
      if (durability === 'loss-critical') critical++;
      else if (durability === 'loss-tolerant') tolerant++;
      rate += rates?.get(subjectIndex) ?? 0;
    }
    const made = factsOfBranch({ path: at.node.path, critical, tolerant }, source, rates === null ? null : rate);
    branches.set(at.node.path, made);
    return made;
  };
  return {
    design,
    live,
    tree,
    lanes,
    source,
    placeholders: new Map(design.placeholders.map((placeholder) => [placeholder.name, placeholder])),
    subjectAt(path) {
      const subjectIndex = tree.at(path)?.subject ?? -1;
      return subjectIndex < 0 ? undefined : design.subjects[subjectIndex];
    },
    factsOf: (at) => (at.isFolded ? ofBranch(at) : ofSubject(at.node.subject)),
    factsOfSubject: ofSubject,
  };
}

/**
 * Returns the type label that the subject map shows below a placeholder, such as "enum 3" or "uuid". `null` for a
 * literal token.
 */
export function formatType(token: string, placeholders: ReadonlyMap<string, Placeholder>): string | null {
  const read = tokenOf(token);
  if (read.is === 'any' || read.is === 'tail') return 'wildcard';
  if (read.is !== 'placeholder') return null;
  const placeholder = placeholders.get(read.name);
  if (!placeholder) return 'not defined';
  if (placeholder.type === 'enum') return `enum ${count(placeholder.values?.length ?? 0)}`;
  return placeholder.type;
}

function sameCover(a: Design, b: Design): boolean {
  return (
    a.streams === b.streams &&
    a.consumers === b.consumers &&
    a.services === b.services &&
    a.placeholders === b.placeholders &&
    a.mappings === b.mappings
  );
}

function sameSubjects(a: readonly PlannedSubject[], b: readonly PlannedSubject[]): boolean {
  if (a === b) return true;
  return a.length === b.length && a.every((item, i) => item.subject === b[i]?.subject);
}
