import { halfWildcard } from '#basics/subject/subject.ts';
import type { Design } from '#features/design/model/document.ts';
import { followOnMap } from '#features/design/model/edit/follow-on-map.ts';
import { aligned } from '#features/design/model/move/follow-subjects.ts';
import { bestFollowing } from '#features/design/model/move/move-subjects.ts';
import { describeChange, type ChangedRecipient } from '#features/design/model/move/recipients.ts';
import { systemOf, type Subject } from '#features/design/model/system/system.ts';
import { checkPlannedSubject, toPattern } from '#features/design/model/tokens.ts';
import { isInBranch } from '#features/design/model/tree/token-tree.ts';
import type { SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import { refuse, serverRefuses, type Draft, type Refused } from '#features/design/model/wiring/make-offer.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { branchOf, domainTokens } from '#features/design/model/wiring/patterns.ts';

type Renames = ReadonlyMap<Subject, string>;

/**
 * Renames one subject, or renames a domain in all of the domain's subjects. The rename is refused unless every stream,
 * consumer and subscriber still gets the same messages. The exception is a subject that is new or has no recipient: its
 * lines may change with its name.
 */
export function renameSubjectsBox(canvas: Canvas, box: SubjectsBox, name: string, isNew: boolean): Draft | Refused {
  const renames = new Map(
    box.subjects.map((subject) => [subject, box.is === 'subject' ? name : inDomain(subject, name)]),
  );
  const refused = checkNames(canvas, renames);
  if (refused) return refused;
  const tokens = new Map([...renames].map(([subject, next]) => [subject.name, aligned(subject.name, next)]));
  const isUnread = canvas.system.routes.every(
    (route) => !tokens.has(route.subject.name) || (route.stores.length === 0 && route.reader === null),
  );
  const { design, refusal, changes } = bestFollowing(canvas.design, tokens, {
    branch: box.is === 'domain' ? commonBranch(renames) : null,
    isNew,
    matters: ({ subject, isLost }) => !isNew && (isLost || !isUnread || !tokens.has(subject)),
  });
  const changed = changes.find(({ isLost }) => isLost) ?? changes[0];
  return refusal ?? (changed ? refusalFor(changed) : draftOf(design, box, name, renames));
}

/** The old and the new path of the branch that contains all renamed subjects; `null` if they share no branch. */
function commonBranch(renames: Renames): [from: string, to: string] | null {
  const [first] = renames;
  const from = first && branchOf(first[0]);
  if (!first || !from) return null;
  const to = first[1].slice(0, first[1].length - (first[0].name.length - from.length));
  const isCommon = [...renames].every(
    ([{ name }, next]) => isInBranch(name, from) && next === to + name.slice(from.length),
  );
  return isCommon ? [from, to] : null;
}

function refusalFor(changed: ChangedRecipient): Refused {
  const { through, environment } = changed;
  return refuse(
    `With this name, ${environment === null ? '' : `in the environment ${environment}, `}${describeChange(changed)}.`,
    through === null
      ? 'Choose another name, or change the lines first.'
      : `Choose another name, or change ${through} first.`,
  );
}

function draftOf(design: Design, box: SubjectsBox, name: string, renames: Renames): Draft {
  const renamedSubjects = new Map([...renames].map(([subject, next]) => [subject.name, next]));
  const [first = name] = renames.values();
  const domain = systemOf(design).subjects.find((subject) => subject.name === first)?.domain ?? name;
  const elements = new Map<string, string>(
    [...renamedSubjects].map(([from, to]) => [`subject ${from}`, `subject ${to}`]),
  );
  if (box.is === 'domain') elements.set(`domain ${box.name}`, `domain ${domain}`);
  return {
    design: followOnMap(design, (element) => elements.get(element) ?? element),
    renamedSubjects,
    element: box.is === 'subject' ? `subject ${name}` : `domain ${domain}`,
  };
}

/** Returns the subject's name with its domain replaced by `domain`. */
export function inDomain(subject: Subject, domain: string): string {
  const positions = domainTokens(subject);
  if (positions.length === 0) return domain + subject.name.slice(subject.domain.length);
  const words = domain.split('.');
  return subject.name
    .split('.')
    .flatMap((token, at) => {
      const word = positions.indexOf(at);
      return word < 0 ? [token] : words.slice(word, word === positions.length - 1 ? undefined : word + 1);
    })
    .join('.');
}

function checkNames({ system }: Canvas, renames: Renames): Refused | null {
  const taken = new Map(
    system.subjects.filter((subject) => !renames.has(subject)).map(({ name }) => [toPattern(name), name]),
  );
  for (const name of renames.values()) {
    const [problem] = checkPlannedSubject(name);
    if (problem !== undefined) return serverRefuses(problem);
    const partial =
      halfWildcard(name) ??
      toPattern(name)
        .split('.')
        .find((token) => /[{}]/.test(token));
    if (partial !== undefined) return refuse(`A wildcard or placeholder must be a whole token, and ${partial} is not.`);
    const other = taken.get(toPattern(name));
    if (other !== undefined) return refuse(`The subject ${other} already exists.`);
    taken.set(toPattern(name), name);
  }
  return null;
}
