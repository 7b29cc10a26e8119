import { formatLength } from '#basics/text/elapsed.ts';
import type { Output } from '../../flow/handlers.ts';
import { writeShare } from '../../flow/quantities.ts';
import { ownPublishers } from '../../flow/rates.ts';
import { serviceCard, storeCard, storeFacts, subjectPart, withReserve } from '../cards.ts';
import { textWidth, within, type Card, type Part } from '../drawing.ts';
import type { Input } from '../inputs.ts';
import type { ElementId, Service, Store, Subject, System } from '../system.ts';

const [HEAD, ROW] = [34, 26];
/** The space before the text of a row, and that of an output, which stands under its input. */
export const [PADDING, INDENT] = [10, 24];
const [NARROWEST, WIDEST] = [176, 340];
/** The height that a consumer gets for its measured backlog. */
const BACKLOG = 22;
/** The width that a header keeps free for a measured figure. */
const MEASURED = '9 × works 999 ms';

/** The card of a service: what it sends by itself, and each input with the outputs that it causes. */
export function flowServiceCard(service: Service, inputs: readonly Input[], system: System, isMeasured: boolean): Card {
  const element: ElementId = `service ${service.name}`;
  const handlers = inputs.flatMap(({ handler }) => handler ?? []);
  const subjects = new Map(system.subjects.map((subject) => [subject.name, subject]));
  const isOwn = (subject: string, publishers: string[] = []) =>
    ownPublishers({ subject, publishers }, handlers).includes(service.name);
  const own: Output[] = [
    ...system.subjects
      .filter(({ name, planned }) => planned.publishers?.includes(service.name) && isOwn(name, [service.name]))
      .map(({ name, planned }): Output => ({
        verb: planned.kind === 'request' ? 'requests' : 'publishes',
        target: name,
        perInput: 1,
      })),
    ...system.bucketUses
      .filter(({ service: user, store, use }) => user === service && use === 'put' && isOwn(store.name, [service.name]))
      .map(({ store }): Output => ({ verb: 'puts', target: store.name, perInput: 1 })),
  ];
  const outputRows = (from: ElementId, outputs: readonly Output[]): Part[] =>
    [...new Map(outputs.map((output) => [output.target, output])).values()].map((output) =>
      outputRow(from, service.name, output, subjects.get(output.target)),
    );
  const parts = [
    ...outputRows(element, own),
    ...inputs.flatMap((input) => [
      inputRow(input, isMeasured),
      ...outputRows(input.element, input.handler?.outputs ?? []),
    ]),
  ];
  const card = serviceCard(service, 'service', 0, HEAD - 1);
  const figure = service.instances > 1 ? `× ${service.instances}` : '';
  const head = textWidth(card.label, 13, 'ui') + textWidth(isMeasured ? MEASURED : figure, 11, 'ui') + 48;
  return sized({ ...card, figure: isMeasured ? '' : figure, parts }, head);
}

/** The card of a stream with its consumers, or of a bucket. */
export function flowStoreCard(store: Store, isMeasured: boolean): Card {
  const card = storeCard(store, 0, HEAD - 1, true);
  const figure = isMeasured ? '' : storeFacts(store).join(' · ');
  const parts = card.parts.map((part) => ({ ...part, figure: '' }));
  const head = textWidth(card.label, 12, 'data') + textWidth(isMeasured ? '9,999,999 stored' : figure, 11, 'data') + 48;
  const rows = parts.map(({ label }) => textWidth(label, 12, 'data') + (isMeasured ? 132 : 40));
  const whole = sized({ ...card, figure, parts }, Math.max(head, ...rows));
  return isMeasured ? withReserve(whole, 0, BACKLOG) : whole;
}

/** The card of a subject that no service publishes, or that a mapping leads to. */
export function flowSubjectCard(subject: Subject): Card {
  const { key, label, title, holds, isUnplanned } = subjectPart(subject, 'row');
  const size = { width: Math.ceil(within(textWidth(label, 12, 'data') + 24, 96, WIDEST)), height: ROW };
  return {
    key,
    label,
    title,
    holds,
    isUnplanned,
    placeKey: `flow ${key}`,
    kind: 'subject',
    x: 0,
    y: 0,
    ...size,
    head: size,
    detail: '',
    figure: '',
    reserved: 0,
    parts: [],
  };
}

const BLANK = { form: 'row', x: 0, y: 0, width: 0, height: ROW, detail: '', isUnplanned: false, reserved: 0 } as const;

function inputRow({ element, service, input, kind, handler, routes }: Input, isMeasured: boolean): Part {
  const isRequest = routes.length > 0 && routes.every(({ subject }) => subject.planned.kind === 'request');
  const verb = isRequest
    ? 'answers'
    : handler?.outputs.length
      ? 'for each'
      : kind === 'subjects'
        ? 'receives'
        : kind === 'bucket'
          ? 'watches'
          : 'reads';
  const label = kind === 'bucket' ? bucketName(input) : input;
  const figure = handler?.workMs && !isMeasured ? formatLength(handler.workMs).replace('.0 ', ' ') : '';
  return {
    ...BLANK,
    key: element,
    holds: [element],
    kind: 'input',
    verb: kind === 'bucket' && verb === 'for each' ? 'for each change of' : verb,
    label,
    figure,
    title: `Input ${label} of ${service}`,
  };
}

function outputRow(
  from: ElementId,
  service: string,
  { verb, target, perInput }: Output,
  subject: Subject | undefined,
): Part {
  const to: ElementId = `${verb === 'puts' ? 'stream' : 'subject'} ${target}`;
  const label = verb === 'puts' ? bucketName(target) : target;
  const isRequest = verb === 'requests' || subject?.planned.kind === 'request';
  const words =
    verb === 'puts' ? `puts ${target.startsWith('KV_') ? 'a key' : 'an object'} in` : isRequest ? 'asks' : 'publishes';
  const timeout = isRequest ? `, with a timeout of ${subject?.planned.timeout ?? '1s'}` : '';
  return {
    ...BLANK,
    key: `output ${target} ${from}`,
    holds: [to],
    line: { from, to },
    kind: from.startsWith('input ') ? 'output' : 'sends',
    verb: words,
    label,
    figure: perInput === 1 ? '' : perInput < 1 ? writeShare(perInput) : `× ${perInput}`,
    title: `Output ${label} of ${service}${timeout}`,
  };
}

function bucketName(stream: string): string {
  return stream.slice(stream.indexOf('_') + 1);
}

/** Gives a card the width of its longest text, and stacks its rows. */
function sized(card: Card, headWidth: number): Card {
  const rows = card.parts.map(
    ({ kind, verb = '', label, figure }) =>
      (kind === 'output' ? INDENT : PADDING) +
      textWidth(verb, 11, 'ui') +
      textWidth(`${label} ${figure}`, 11, 'data') +
      (figure === '' ? 18 : 28),
  );
  const width = Math.ceil(within(Math.max(headWidth, ...rows), NARROWEST, WIDEST));
  const parts = card.parts.map((part, at) => ({ ...part, y: HEAD + at * ROW, width, height: ROW }));
  return {
    ...card,
    placeKey: `flow ${card.key}`,
    width,
    height: HEAD + parts.length * ROW + Math.min(1, parts.length),
    head: { width, height: HEAD },
    parts,
  };
}
