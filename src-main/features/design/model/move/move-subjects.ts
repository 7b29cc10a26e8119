import type { Design, PlannedSubject } from '../document.ts';
import { addPlaceholder } from '../edit/add-placeholder.ts';
import { changeBetween, type Change } from '../edit/change.ts';
import { followOnMap } from '../edit/follow-on-map.ts';
import { checkMappings } from '../lint/flow-rules.ts';
import { systemOf } from '../system/system.ts';
import { placeholderNames } from '../tokens.ts';
import { checkAssets } from '../wiring/check-assets.ts';
import { applied, refuse, type Refused } from '../wiring/make-offer.ts';
import { followRename } from './follow-branch.ts';
import { nameOf, renameSubjects, type Renames } from './follow-subjects.ts';
import { changedRecipients, describeChange, type ChangedRecipient } from './recipients.ts';
import { withDrawnMappings, withSameLines } from './same-lines.ts';

/** A change of the names of subjects. */
export interface Move extends Change {
  /** What it changes besides, in sentences. The user must agree to that first. */
  sideEffects: string[];
}

interface Options {
  /** The old and the new path, if a whole branch is renamed. */
  branch?: readonly [from: string, to: string] | null;
  /** Whether the subjects have just been added with a default name. */
  isNew?: boolean;
  /** Whether the messages keep their subjects, as when `eu` and `us` become `{region}`. */
  isSameOnWire?: boolean;
  matters?: (change: ChangedRecipient) => boolean;
}

interface Following {
  design: Design;
  /** Why the servers would not take that design. */
  refusal: Refused | null;
  changes: ChangedRecipient[];
}

/** Gives subjects other names. Every view of the Designer does that here. */
export function moveSubjects(design: Design, renames: Renames, title: string, options: Options = {}): Move {
  const { design: followed, refusal, changes } = bestFollowing(design, renames, options);
  const next = followOnMap(followed, (element) => {
    const name = element.startsWith('subject ') ? nameOf(renames.get(element.slice('subject '.length))) : undefined;
    return name === undefined ? element : `subject ${name}`;
  });
  const lines = changes
    .toSorted((a, b) => Number(b.isLost) - Number(a.isLost))
    .map(
      (change) =>
        `T${describeChange(change).slice(1)}${change.environment === null ? '' : ` in ${change.environment}`}.`,
    );
  const refused = refusal === null ? [] : [`The servers would refuse the design: ${refusal.refusal.reason}`];
  return { ...changeBetween(design, next, title), sideEffects: [...mergedAway(design, renames), ...refused, ...lines] };
}

/**
 * Renames subjects, and lets the patterns follow in the first way that gives each message its old recipients. If no way
 * does, it takes the one that changes least.
 */
export function bestFollowing(design: Design, renames: Renames, options: Options): Following {
  const { matters = () => true } = options;
  const harm = ({ refusal, changes }: Following): number =>
    changes.reduce((sum, { isLost }) => sum + (isLost ? 1_000 : 1), refusal === null ? 0 : 1e9);
  let best: Following | undefined;
  for (const next of waysToFollow(design, renames, options)) {
    const changes = changedRecipients(design, next, renames).filter(matters);
    const tried = { design: next, refusal: checkConfigs(design, next), changes };
    if (best === undefined || harm(tried) < harm(best)) best = tried;
    if (harm(best) === 0) break;
  }
  return best as Following;
}

function* waysToFollow(
  design: Design,
  renames: Renames,
  { branch, isNew = false, isSameOnWire }: Options,
): Generator<Design> {
  let named = applied(design, renameSubjects(design, renames, ''));
  for (const name of new Set([...renames.values()].flatMap((tokens) => placeholderNames(nameOf(tokens) ?? ''))))
    named = applied(named, { steps: addPlaceholder(named, `{${name}}`) });
  const { subjects, placeholders, notes, services } = named;
  const withNames = (other: Design): Design => ({
    ...other,
    subjects,
    placeholders,
    notes,
    ...(services && { services }),
  });
  if (isSameOnWire) yield withNames(design);
  // This also covers the subjects of the branch that nobody has planned.
  if (branch) yield withNames(applied(design, { steps: followRename(design, ...branch) }));
  const canvas = { design, system: systemOf(design) };
  const names = new Map(
    canvas.system.subjects.flatMap((subject) =>
      renames.has(subject.name) ? [[subject, nameOf(renames.get(subject.name)) ?? ''] as const] : [],
    ),
  );
  yield withSameLines(canvas, withDrawnMappings(canvas, named, names), names, isNew);
  yield named;
}

/** Names the subjects that get the name of another one, with the fields that they lose to it. */
function mergedAway({ subjects }: Design, renames: Renames): string[] {
  const kept = new Map(subjects.flatMap((one) => (renames.has(one.subject) ? [] : [[one.subject, one] as const])));
  return subjects.flatMap((one: PlannedSubject) => {
    const name = nameOf(renames.get(one.subject));
    if (name === undefined) return [];
    const other = kept.get(name);
    if (other === undefined) {
      kept.set(name, one);
      return [];
    }
    const lost = Object.keys(one).filter(
      (field) => field !== 'subject' && JSON.stringify(one[field]) !== JSON.stringify(other[field]),
    );
    return lost.length === 0
      ? []
      : `${one.subject} would become one with ${other.subject}, and lose its ${lost.join(', ')}.`;
  });
}

function checkConfigs(before: Design, design: Design): Refused | null {
  const isRefused = ({ rule }: { rule: string }): boolean => rule === 'mapping-refused';
  const broken = checkMappings(design).filter(isRefused);
  if (broken.length > checkMappings(before).filter(isRefused).length)
    return refuse(`A mapping cannot follow. ${broken.at(-1)?.text}`, 'Remove the mapping first.');
  return checkAssets(before, design);
}
