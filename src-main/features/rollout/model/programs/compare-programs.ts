import { subjectsCollide } from '#basics/subject/subject.ts';
import { consumerFilters, type Design } from '#features/design/model/document.ts';
import { consumerPath } from '#features/design/model/system/consumer-readers.ts';
import type { System } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { Running } from './running.ts';
import { SeenUses, type SeenUse } from './seen-uses.ts';
import { takeUse } from './take-use.ts';
import { usesOf, type Use } from './uses.ts';

/** How the programs differ from a design. */
export interface ProgramComparison {
  seen: SeenUses;
  /** What runs, and is not designed. */
  unplanned: SeenUse[];
  /** What is designed, and was never seen. */
  unseen: Use[];
  /** How many designed uses were seen. */
  agreeing: number;
}

/** Compares what the services of a design do with what the programs were seen to do. */
export function comparePrograms(design: Design, system: System, running: Running): ProgramComparison {
  const seen = new SeenUses(design, running);
  const designed = usesOf(system);
  const agree = (planned: Use, use: SeenUse): boolean => {
    if (planned.service !== use.service || planned.target !== use.target || planned.verb !== use.verb) return false;
    // Without the queue group, each instance gets every message.
    if (planned.isQueued && use.inputs.every(({ overCore }) => overCore?.queue === null)) return false;
    // A cause counts only if the design names one, and more than time ties the output to another.
    if (planned.input === null || use.input === null || use.output?.cause?.tie === 'time only') return true;
    const handler = system.handlers.find(
      ({ service, input }) => service === planned.service && input === planned.input,
    );
    return planned.input === use.input || handler?.subjects.includes(use.input) === true;
  };
  const unseen = designed.filter((planned) => !seen.all.some((use) => agree(planned, use)));
  const external = new Set(system.services.flatMap(({ name, isExternal }) => (isExternal ? name : [])));
  const unplanned = seen.all
    .filter((use) => !external.has(use.service))
    .flatMap((use) => (designed.some((planned) => agree(planned, use)) ? pastFilters(design, use, seen) : use));
  return { seen, unplanned, unseen, agreeing: designed.length - unseen.length };
}

/** The subjects that a designed consumer has delivered, and that its designed filters do not take. */
function pastFilters({ consumers }: Design, use: SeenUse, seen: SeenUses): SeenUse[] {
  const consumer = use.verb === 'reads' && consumers.find((own) => consumerPath(own) === use.target);
  const filters = consumer ? consumerFilters(consumer).map(toPattern) : [];
  return use.inputs
    .filter(({ input }) => filters.length > 0 && !filters.some((filter) => subjectsCollide(filter, input)))
    .map((input) => ({ ...use, input: seen.nameOf(input.input), inputs: [input] }));
}

/** Takes a difference into the design. An output brings the way of its input, and the readers that are new with its subject. */
export function takeDifference(design: Design, use: SeenUse, { seen, unplanned }: ProgramComparison): Design {
  const isNew = !design.subjects.some(({ subject }) => subject === use.target);
  const isNeeded = (other: SeenUse): boolean =>
    other === use ||
    (use.input !== null &&
      other.service === use.service &&
      other.output === null &&
      other.inputs.some((input) => use.inputs.includes(input))) ||
    (isNew && use.output !== null && other.verb === 'subscribes' && other.target === use.target);
  return unplanned.filter(isNeeded).reduce((next, own) => takeUse(next, own, seen), design);
}
