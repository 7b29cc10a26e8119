import type { LessonAction } from '../lesson/action.ts';
import { checkCluster, checkComparisons, checkNames, checkQuestion, type Wrong } from '../lesson/check-lesson.ts';
import { valuesIn } from '../lesson/lesson-text.ts';
import { meantNode } from '../lesson/names.ts';
import type { LectureFile, Scene } from './lecture-file.ts';

/** Every action of a lecture, in order. */
export function lectureActions({ lab = [], scenes }: LectureFile): LessonAction[] {
  return [...lab, ...scenes.flatMap((scene) => [...(scene.lab ?? []), ...(scene.act?.do ?? [])])];
}

/**
 * Returns the problems that the schema cannot find, such as streams or buckets that the lecture uses without declaring
 * them, and values that it uses without measuring them.
 */
export function checkLecture(file: LectureFile): Wrong[] {
  const { scenes } = file;
  const ids = scenes.map(({ id }) => id);
  const known = new Set<string>();
  return [
    ...checkNames(file, [], file),
    ...checkComparisons(file, []),
    ...checkCluster(file, lectureActions(file)),
    ...scenes.flatMap((scene, at) => {
      const path = ['scenes', at];
      const isTwice = ids.indexOf(scene.id) < at;
      for (const { name } of scene.measure) known.add(name);
      return [
        ...(isTwice ? [{ path: [...path, 'id'], text: `An earlier scene already has the id ${scene.id}` }] : []),
        ...(scene.question ? checkQuestion(scene.question, [...path, 'question']) : []),
        ...checkOrder(scene, path),
        ...checkValues(scene, path, known),
      ];
    }),
  ];
}

function checkOrder({ act, measure, replay, question }: Scene, path: PropertyKey[]): Wrong[] {
  if (act !== undefined) return [];
  const needs = [
    ...(measure.length > 0 ? ['measure'] : []),
    ...(replay ? ['replay'] : []),
    ...(question?.number ? ['question'] : []),
  ];
  return needs.map((field) => ({ path: [...path, field], text: `Add an act: ${field} is about what it does` }));
}

/**
 * Checks the measured values that a scene (one section of a lecture) refers to. A scene can be played alone, so its
 * actions, figures and question may use only values that it measures itself. Its texts may also use the values of
 * earlier scenes.
 */
function checkValues(scene: Scene, path: PropertyKey[], known: ReadonlySet<string>): Wrong[] {
  const own = new Set(scene.measure.map(({ name }) => name));
  const wrong: Wrong[] = [];
  const need = (name: string, at: PropertyKey[], among: ReadonlySet<string>): void => {
    if (!among.has(name)) wrong.push({ path: [...path, ...at], text: `This scene does not measure ${name}` });
  };
  for (const { name, at } of usedIn({ act: scene.act, measure: scene.measure, figures: scene.figures }, [])) {
    need(name, at, own);
  }
  if (scene.question?.number) need(scene.question.number.near, ['question', 'number', 'near'], own);
  for (const [at, name] of (scene.answer?.values ?? []).entries()) need(name, ['answer', 'values', at], known);
  for (const name of valuesIn(scene.text ?? '')) need(name, ['text'], known);
  for (const name of valuesIn(scene.answer?.text ?? '')) need(name, ['answer', 'text'], known);
  return wrong;
}

const NAMING = new Set(['sameAs', 'differsFrom', 'since', 'time', 'revision']);

/** Returns the names of the measured values that actions and conditions refer to, each with its path in the file. */
function usedIn(value: unknown, at: PropertyKey[]): { name: string; at: PropertyKey[] }[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const here = [...at, Array.isArray(value) ? Number(key) : key];
    if (typeof inner !== 'string') return usedIn(inner, here);
    if (NAMING.has(key)) return [{ name: inner, at: here }];
    const meant = key === 'node' || key === 'from' || key === 'to' ? meantNode(inner) : null;
    return meant?.by === 'value' ? [{ name: meant.value, at: here }] : [];
  });
}
