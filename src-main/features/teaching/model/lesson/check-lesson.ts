import type { LessonAction } from './action.ts';
import { leavesOf } from './condition.ts';
import type { LessonFile, LessonStep } from './lesson-file.ts';
import { valuesIn } from './lesson-text.ts';
import { LESSON_DESIGN, meantNode } from './names.ts';
import { READINGS, type Reading } from './reading.ts';
import { needsPrograms } from './without-programs.ts';

/** A problem that the schema cannot find, with its path in the file. */
export interface Wrong {
  path: PropertyKey[];
  text: string;
}

/**
 * Returns the problems that the schema cannot find: values that are used before they are measured, streams that the
 * lesson does not declare, and references to predictions that do not exist.
 */
export function checkLesson(file: LessonFile): Wrong[] {
  return [
    ...checkIds(file),
    ...checkNames(file, [], file),
    ...checkValues(file),
    ...checkPredictions(file),
    ...checkOptionalSteps(file),
    ...checkComparisons(file, []),
    ...checkCluster(file, actionsOf(file)),
  ];
}

/** Every action of a lesson, in order. */
export function actionsOf({ setUp, steps }: LessonFile): LessonAction[] {
  return [...setUp, ...steps.flatMap((step) => [...(step.enter ?? []), ...('forMe' in step ? step.forMe : [])])];
}

function checkIds({ id, steps, requires }: LessonFile): Wrong[] {
  const ids = steps.map((step) => step.id);
  const twice = ids.flatMap((id, i) =>
    ids.indexOf(id) < i ? [{ path: ['steps', i, 'id'], text: `An earlier step already has the id ${id}` }] : [],
  );
  const self = requires.indexOf(id);
  return self < 0 ? twice : [...twice, { path: ['requires', self], text: 'A lesson cannot come before itself' }];
}

const DRAWS = /^(design|play|service)\./;

/** Checks that the lesson uses only the streams, buckets and design that it lists under `changes`. */
export function checkNames(value: unknown, path: PropertyKey[], file: Pick<LessonFile, 'changes'>): Wrong[] {
  if (typeof value !== 'object' || value === null || path[0] === 'changes') return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const here = [...path, Array.isArray(value) ? Number(key) : key];
    if (typeof inner !== 'string') return checkNames(inner, here, file);
    if (key === 'do' && DRAWS.test(inner) && file.changes.design === undefined)
      return [{ path: here, text: `Add design: ${LESSON_DESIGN} under changes` }];
    const names = key === 'bucket' ? file.changes.buckets : file.changes.streams;
    const name = nameIn(key, inner);
    if (name === null || names.includes(name)) return [];
    return [{ path: here, text: `List ${name} under changes, ${key === 'bucket' ? 'buckets' : 'streams'}` }];
  });
}

/**
 * Returns the stream or bucket that a field of the lesson refers to, directly or in a reference such as `leader of
 * LAB_ORDERS`; `null` if there is none.
 */
function nameIn(key: string, text: string): string | null {
  if (key === 'stream' || key === 'bucket') return text;
  if (key === 'group' && text.startsWith('LAB_')) return text.split('/')[0] ?? null;
  const meant = key === 'node' || key === 'from' || key === 'to' ? meantNode(text) : null;
  if (meant === null || !('group' in meant)) return null;
  return /^(?:stream|consumer)\/([^/]+)/.exec(meant.group)?.[1] ?? null;
}

/** Checks that texts, conditions and references use only values that an earlier step has measured. */
function checkValues(file: LessonFile): Wrong[] {
  const wrong: Wrong[] = [];
  const known = new Set<string>();
  const need = (name: string, path: PropertyKey[]): void => {
    if (!known.has(name)) wrong.push({ path, text: `No earlier step measures ${name}` });
  };
  const actions = (list: readonly LessonAction[], path: PropertyKey[]): void => {
    for (const [i, action] of list.entries()) needOfAction(action, [...path, i], need);
  };
  actions(file.setUp, ['setUp']);
  for (const [i, step] of file.steps.entries()) {
    const path = ['steps', i];
    for (const { name, at } of step.measure) if (at === 'begin') known.add(name);
    for (const [key, text] of textsOf(step)) {
      const isResult = step.kind === 'results';
      if (isResult) for (const { name } of step.measure) known.add(name);
      for (const name of valuesIn(text)) need(name, [...path, key]);
    }
    if (step.enter) actions(step.enter, [...path, 'enter']);
    if (step.kind === 'do') actions(step.forMe, [...path, 'forMe']);
    needOfConditions(step, path, need);
    for (const item of [...step.measure, ...step.figures]) needOfMoment(item, path, need);
    for (const { name } of step.measure) known.add(name);
    if (step.kind === 'results') {
      for (const [k, row] of step.rows.entries()) need(row.value, [...path, 'rows', k, 'value']);
    }
  }
  for (const [i, step] of file.steps.entries()) {
    if (step.kind === 'predict' && step.number) need(step.number.near, ['steps', i, 'number', 'near']);
  }
  return wrong;
}

type Need = (name: string, path: PropertyKey[]) => void;

function textsOf(step: LessonStep): [string, string][] {
  const texts: [string, string | undefined][] = [
    ['text', step.text],
    ['waits', 'waits' in step ? step.waits : undefined],
  ];
  return texts.flatMap(([key, text]) => (text === undefined ? [] : [[key, text] as [string, string]]));
}

function needOfConditions(step: LessonStep, path: PropertyKey[], need: Need): void {
  const until = 'until' in step ? step.until : undefined;
  for (const leaf of until ? leavesOf(until) : []) {
    if (leaf.sameAs !== undefined) need(leaf.sameAs, [...path, 'until']);
    if (leaf.differsFrom !== undefined) need(leaf.differsFrom, [...path, 'until']);
    needOfNode(leaf, [...path, 'until'], need);
    needOfMoment(leaf, [...path, 'until'], need);
  }
}

function needOfMoment(reading: Reading, path: PropertyKey[], need: Need): void {
  if ('since' in reading && reading.since !== undefined) need(reading.since, path);
}

function needOfAction(action: LessonAction, path: PropertyKey[], need: Need): void {
  needOfNode(action, path, need);
  if (action.do === 'consumer.create' && action.time !== undefined) need(action.time, [...path, 'time']);
  if (action.do === 'key.put' && typeof action.only === 'object') need(action.only.revision, [...path, 'only']);
  if (action.do === 'wait') {
    for (const leaf of leavesOf(action.until)) needOfNode(leaf, [...path, 'until'], need);
  }
}

function needOfNode(holder: object, path: PropertyKey[], need: Need): void {
  const ref = 'node' in holder ? holder.node : undefined;
  const meant = typeof ref === 'string' ? meantNode(ref) : null;
  if (meant?.by === 'value') need(meant.value, [...path, 'node']);
}

function checkPredictions({ steps }: LessonFile): Wrong[] {
  return steps.flatMap((step, i): Wrong[] => {
    if (step.kind === 'predict') return checkQuestion(step, ['steps', i]);
    if (step.kind !== 'results') return [];
    return step.rows.flatMap(({ prediction }, k) => {
      const isThere = steps.slice(0, i).some((step) => step.kind === 'predict' && step.id === prediction);
      if (prediction === undefined || isThere) return [];
      return [
        { path: ['steps', i, 'rows', k, 'prediction'], text: `No earlier step asks for the prediction ${prediction}` },
      ];
    });
  });
}

/** Checks that no other step can depend on one that is left out without the sample programs. */
function checkOptionalSteps({ programs, steps }: LessonFile): Wrong[] {
  if (programs !== 'optional') return [];
  const text = 'The programs are optional, so a step that runs or shows one cannot predict or measure';
  return steps.flatMap((step, i) =>
    needsPrograms(step) && (step.kind === 'predict' || step.measure.length > 0) ? { path: ['steps', i], text } : [],
  );
}

export function checkQuestion(
  step: Pick<LessonStep & { kind: 'predict' }, 'choices' | 'number'>,
  path: PropertyKey[],
): Wrong[] {
  if ((step.choices === undefined) === (step.number === undefined)) {
    return [{ path, text: 'A prediction needs either choices or a number' }];
  }
  const right = step.choices?.filter((choice) => choice.right).length;
  if (right !== undefined && right !== 1)
    return [{ path: [...path, 'choices'], text: 'Exactly one choice must be right' }];
  if (step.number && step.number.min >= step.number.max) {
    return [{ path: [...path, 'number', 'min'], text: 'min must be less than max' }];
  }
  return [];
}

/**
 * Finds conditions that use `atLeast` or `atMost` on a value that is a word or yes/no, and so cannot be compared as a
 * number.
 */
export function checkComparisons(value: unknown, path: PropertyKey[]): Wrong[] {
  if (typeof value !== 'object' || value === null) return [];
  const { see, atLeast, atMost } = value as { see?: keyof typeof READINGS; atLeast?: number; atMost?: number };
  if (see !== undefined && (atLeast !== undefined || atMost !== undefined)) {
    const { unit } = READINGS[see];
    if (unit === 'word' || unit === 'yes-no') {
      return [{ path, text: `${see} is ${unit === 'word' ? 'a word' : 'yes or no'}: compare it with is or isNot` }];
    }
  }
  return Object.entries(value).flatMap(([key, inner]) =>
    checkComparisons(inner, [...path, Array.isArray(value) ? Number(key) : key]),
  );
}

const BREAKS =
  /^(node\.(kill|stop|pause|restart|wipe|add|evacuate|remove|replace)|isolate|delay|rolling-restart|experiment\.run)$/;

/**
 * Reports a problem if the lesson's actions break nodes or links, but `changes.cluster` is not set. The learner sees
 * that field's text under "It will change".
 */
export function checkCluster({ changes }: Pick<LessonFile, 'changes'>, actions: readonly LessonAction[]): Wrong[] {
  if (changes.cluster !== undefined) return [];
  const breaking = actions.find((action) => BREAKS.test(action.do));
  if (breaking === undefined) return [];
  return [{ path: ['changes'], text: `Add the field cluster: ${breaking.do} changes the nodes or their links` }];
}
