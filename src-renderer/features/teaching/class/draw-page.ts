import type { ClassPage } from '#features/teaching/contract/class-page.ts';
import type { Guess } from '#features/teaching/model/lecture/classroom.ts';
import type { LessonBlock, LessonInline } from '#features/teaching/model/lesson/lesson.ts';
import { element } from './element.ts';

type Question = NonNullable<ClassPage['question']>;

const STATES = { up: 'up', paused: 'paused', down: 'down', starting: 'starting' };

/**
 * Returns the sections of the page that learners see during a lecture, each as a key and a function that draws it. The
 * key encodes the section's data. A section is redrawn only when its key changes, so that a learner's typing is not
 * disturbed.
 */
export function partsOf(page: ClassPage, guess: (value: Guess) => void): [key: string, draw: () => Node[]][] {
  const { lecture, scene, shows, text, nodes, caption, figures, question, answer } = page;
  const isBlank = shows === 'blank';
  return [
    [JSON.stringify([lecture, scene]), () => [element('p', { class: 'lecture' }, lecture), element('h1', {}, scene)]],
    [
      JSON.stringify([shows, nodes, caption]),
      () => {
        if (isBlank) return [element('p', { class: 'hint' }, 'Look at the lecturer.')];
        if (shows === 'replay') return [element('p', { class: 'hint' }, 'The large screen shows a replay.')];
        return [drawNodes(nodes), ...(caption === null ? [] : [element('p', { class: 'caption' }, caption)])];
      },
    ],
    [JSON.stringify([isBlank, figures]), () => (isBlank || figures.length === 0 ? [] : [facts(figures)])],
    [
      JSON.stringify([question?.round, question?.isOpen, question?.mine, answer === null]),
      () => (question && answer === null ? [ask(question, guess)] : []),
    ],
    [JSON.stringify(answer), () => (answer ? [drawAnswer(answer, question)] : [])],
    [JSON.stringify([isBlank, answer === null, text]), () => (isBlank || answer ? [] : textOf(text))],
  ];
}

function drawNodes(nodes: ClassPage['nodes']): HTMLElement {
  return element(
    'ul',
    { class: 'nodes', 'aria-label': 'Brokers' },
    ...nodes.map(({ name, state, leads }) =>
      element(
        'li',
        { class: `${state}${leads ? ' leads' : ''}` },
        element('b', {}, name),
        element('span', {}, leads ? `${STATES[state]}, leads` : STATES[state]),
      ),
    ),
  );
}

function facts(rows: ClassPage['figures']): HTMLElement {
  const all = rows.map(({ label, value }) => element('div', {}, element('dt', {}, label), element('dd', {}, value)));
  return element('dl', {}, ...all);
}

function ask({ ask: words, asks, isOpen, mine, guesses }: Question, guess: (value: Guess) => void): HTMLElement {
  const form = element('form', { class: 'ask' }, element('h2', { id: 'ask' }, words));
  form.addEventListener('submit', (event) => event.preventDefault());
  if (asks.kind === 'choice') {
    const buttons = asks.choices.map(({ id, text }) => {
      const button = element(
        'button',
        { type: 'button', 'aria-pressed': String(mine === id), disabled: !isOpen },
        text,
      );
      button.addEventListener('click', () => guess(id));
      return button;
    });
    form.append(element('div', { class: 'choices', role: 'group', 'aria-labelledby': 'ask' }, ...buttons));
  } else {
    const { min, max, unit } = asks;
    const input = element('input', {
      type: 'number',
      inputmode: 'decimal',
      step: 'any',
      min: String(min),
      max: String(max),
      'aria-labelledby': 'ask',
      value: mine === null ? '' : String(mine),
      disabled: !isOpen,
      required: true,
    });
    form.append(
      element(
        'div',
        { class: 'number' },
        input,
        element('span', {}, unit === 's' ? 'seconds' : unit),
        element('button', { disabled: !isOpen }, mine === null ? 'Guess' : 'Change'),
      ),
    );
    form.addEventListener('submit', () => guess(input.valueAsNumber));
  }
  const state = !isOpen
    ? guesses === 0 && mine === null
      ? 'The question opens soon.'
      : 'No more guesses. It happens now.'
    : mine === null
      ? 'Guess before it happens.'
      : 'Your guess counts. You can change it until it happens.';
  form.append(element('p', { class: 'hint', role: 'status' }, state));
  return form;
}

function drawAnswer(answer: NonNullable<ClassPage['answer']>, question: ClassPage['question']): HTMLElement {
  const max = Math.max(1, ...answer.tally.map(({ count }) => count));
  const bars = answer.tally.map(({ text, count, isRight }) => {
    const bar = element('meter', { min: '0', max: String(max), value: String(count), 'aria-hidden': 'true' });
    const words = `${text}${isRight ? ' ✓' : ''}`;
    return element(
      'li',
      { class: isRight ? 'right' : '' },
      element('span', {}, words),
      bar,
      element('b', {}, String(count)),
    );
  });
  return element(
    'section',
    { class: 'answer', 'aria-label': 'Answer' },
    ...(question ? [element('h2', {}, question.ask)] : []),
    ...(bars.length > 0 ? [element('ul', { class: 'tally', 'aria-label': 'Guesses' }, ...bars)] : []),
    ...(answer.rows.length > 0 ? [facts(answer.rows)] : []),
    ...textOf(answer.text),
  );
}

/** Renders a text of the lecture as paragraphs, lists and tables. */
function textOf(blocks: readonly LessonBlock[]): HTMLElement[] {
  return blocks.map((block) => {
    if (block.kind === 'paragraph') return element('p', {}, ...inline(block.parts));
    if (block.kind === 'list') {
      return element(block.ordered ? 'ol' : 'ul', {}, ...block.items.map((item) => element('li', {}, ...inline(item))));
    }
    const rows = block.rows.map((row, at) =>
      element('tr', {}, ...row.map((cell) => element(at === 0 ? 'th' : 'td', {}, ...inline(cell)))),
    );
    return element('table', {}, ...rows);
  });
}

function inline(parts: readonly LessonInline[]): (Node | string)[] {
  return parts.map((part) => {
    if (part.kind === 'text') return part.text;
    return element(part.kind === 'code' ? 'code' : 'b', {}, part.text);
  });
}
