import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import type { Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { lintDesign, LintSession } from '#features/design/model/lint/lint-session.ts';
import { readersOf } from '#features/design/model/system/consumer-readers.ts';
import { printChanged, type DesignText } from '#features/design/model/text/keep-lines.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import type { Canvas, Line } from '#features/design/model/wiring/offer.ts';
import { canvasOf, elementsOf, picker, randomGesture, START_TEXTS, type Gesture } from '../testing/gestures.ts';
import { linesOf } from './lines.ts';

const SITUATIONS = Number(process.env['JETLAB_SITUATIONS'] ?? caseCount(12));
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
const GESTURES = 30;
/**
 * The lint rules that report a design that the server would refuse, or a reference to something that does not exist.
 */
const BROKEN = new Set([
  'overlap',
  'unknown-stream',
  'work-queue-filters',
  'name-refused',
  'config-refused',
  'mapping-refused',
  'unknown-use',
]);

test.each(Array.from({ length: SITUATIONS }, (_, at) => FIRST_SEED + at))(
  'random gestures keep their promises, seed %i',
  (seed) => {
    const pick = picker(seed);
    const session = new LintSession();
    let file = read(START_TEXTS[seed % START_TEXTS.length] ?? '');
    let canvas = canvasOf(file.design);
    for (let count = 0; count < GESTURES; count += 1) {
      const gesture = randomGesture(canvas, pick);
      if (!gesture.outcome || 'refusal' in gesture.outcome) continue;
      const offer = pick(gesture.outcome.offers);
      const { change, element } = offer.edit();
      const { design, inverse } = applyChange(canvas.design, change);
      const next = canvasOf(design);
      const text = printChanged(file, design);
      const story = `${gesture.text} (${offer.effect})\n${printChanged(file, canvas.design)}\n${text}`;

      expect(drawingOf(canvasOf(read(text).design)), story).toEqual(drawingOf(next));
      expect(printChanged(file, applyChange(design, inverse).design), story).toBe(printChanged(file, canvas.design));
      if (!gesture.is.startsWith('remove'))
        expect(commentsOf(text), story).toEqual(expect.arrayContaining(commentsOf(printChanged(file, canvas.design))));
      if (element !== null) expect(elementsOf(next), story).toContain(element);
      const violations = session.lint(design);
      expect(
        violations.map((violation) => violation.text),
        story,
      ).toEqual(lintDesign(design).map((violation) => violation.text));
      expect(
        violations.filter(({ rule }) => BROKEN.has(rule)).map((violation) => violation.text),
        story,
      ).toEqual([]);
      expect(brokenPromises(gesture, canvas, next, offer.effect), story).toEqual([]);

      // Sometimes parse the text again, as the window does after saving.
      if (pick([true, false, false])) file = read(text);
      canvas = file.text === text ? canvasOf(file.design) : next;
    }
  },
);

function read(text: string): DesignText {
  const { design, problems, locate } = parseDesign(text);
  expect(problems, text).toEqual([]);
  return { text, design: design as Design, locate };
}

function keyOf({ from, to }: Line): string {
  return `${from} -> ${to}`;
}

function drawingOf(canvas: Canvas) {
  return { boxes: elementsOf(canvas), lines: linesOf(canvas.system).map(keyOf) };
}

function commentsOf(text: string): string[] {
  return (text.match(/# .*/g) ?? []).toSorted();
}

function brokenPromises(gesture: Gesture, before: Canvas, after: Canvas, effect: string): string[] {
  const [old, now] = [drawingOf(before), drawingOf(after)];
  const missing = (all: readonly string[], others: readonly string[]) => all.filter((item) => !others.includes(item));
  const [lost, gained] = [missing(old.lines, now.lines), missing(now.lines, old.lines)];
  const isCore = (line: string): boolean => /^subject .* -> service /.test(line);
  const readers = readersOf(after.design);
  const otherReaders = [...readersOf(before.design)]
    .filter(
      ([path, reader]) =>
        readers.has(path) && readers.get(path) !== reader && !gesture.text.includes(`consumer ${path} `),
    )
    .map(([path]) => `another reader of ${path}`);
  switch (gesture.is) {
    case 'remove-lines':
      return [
        ...widened(before.design, after.design),
        ...gained,
        ...gesture.lines.map(keyOf).filter((line) => now.lines.includes(line)),
        ...missing(old.boxes, now.boxes).filter(() => !effect.includes('no line left')),
        ...missing(old.boxes, now.boxes).filter((box) => box.startsWith('service')),
      ];
    case 'remove-boxes':
      return [
        ...widened(before.design, after.design),
        ...gained,
        ...gesture.elements.filter((element) => now.boxes.includes(element)),
        ...missing(missing(old.boxes, now.boxes), gesture.elements).filter((box) => box.startsWith('service')),
      ];
    case 'rename':
      if (/^(?:subject|domain)/.test(gesture.element))
        return [
          ...otherReaders,
          ...(now.lines.filter(isCore).length > old.lines.filter(isCore).length ? ['a new core subscription'] : []),
        ];
      return now.lines.length === old.lines.length && now.boxes.length === old.boxes.length ? [] : [...lost, ...gained];
    case 'connect':
      return [
        ...otherReaders,
        // A new line may remove other lines in two cases: a consumer replaces a core subscription, or a consumer gets
        // its first filter and so stops reading the stream's other subjects.
        ...lost.filter((line) => !isCore(line) && !effect.includes('read only')),
        ...(gained.length === 0 && !effect.includes('read only') && !effect.includes('new consumer')
          ? ['no new line']
          : []),
      ];
    default:
      return [...otherReaders, ...lost.filter((line) => !isCore(line))];
  }
}

/** The concrete subjects that a stream stores or a consumer delivers after the change, but did not before. */
function widened(before: Design, after: Design): string[] {
  const patterns = [before, after].flatMap((design) => [
    ...design.subjects.map(({ subject }) => subject),
    ...design.streams.flatMap((stream) => [stream.name, ...(stream.subjects ?? [])]),
  ]);
  const concrete = new Set(
    patterns.flatMap((pattern) =>
      ['eu', 'us', 'other'].flatMap((value) =>
        [value, `${value}.more`].map((tail) => pattern.replaceAll(/\{\w+\}|\*/g, value).replace(/>$/, tail)),
      ),
    ),
  );
  const old = takenBy(before, [...concrete]);
  return [...takenBy(after, [...concrete])].filter((taken) => !old.has(taken));
}

/**
 * Which stream stores each subject and which consumer would deliver it. This implements the server's rules again, so
 * that it does not depend on the code under test.
 */
function takenBy({ streams, consumers }: Design, subjects: readonly string[]): Set<string> {
  const matching = (patterns: readonly string[]): string[] => {
    const source = patterns.map((pattern) =>
      pattern.replaceAll(/[.$]/g, '\\$&').replaceAll('*', '[^.]+').replace(/>$/, '.+'),
    );
    const expression = new RegExp(`^(?:${source.join('|')})$`);
    return subjects.filter((subject) => expression.test(subject));
  };
  return new Set([
    ...streams.flatMap(({ name, subjects: own = [], mirror, sources }) =>
      matching(own.length > 0 || mirror || sources ? own : [name]).map((subject) => `${name} stores ${subject}`),
    ),
    ...consumers.flatMap(({ stream, durable_name: name, filter_subject: filter, filter_subjects: filters }) =>
      matching(filters?.length ? filters : [filter ?? '>']).map((subject) => `${stream}/${name} passes ${subject}`),
    ),
  ]);
}
