import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { consumerElement, systemOf, type ElementId } from '#features/design/model/system/system.ts';
import type { Canvas, Line, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { addBox } from '../gesture/add.ts';
import { connectToNothing } from '../gesture/connect-to-nothing.ts';
import { connect } from '../gesture/connect.ts';
import { duplicateBoxes } from '../gesture/duplicate.ts';
import { linesOf } from '../gesture/lines.ts';
import { removeBoxes, removeLines } from '../gesture/remove.ts';
import { renameBox } from '../gesture/rename.ts';

export type Gesture =
  | { is: 'add' | 'drop' | 'duplicate'; text: string; outcome: OffersOrRefusal | null }
  | { is: 'connect'; text: string; outcome: OffersOrRefusal | null; line: Line }
  | { is: 'rename'; text: string; outcome: OffersOrRefusal; element: ElementId; name: string }
  | { is: 'remove-boxes'; text: string; outcome: OffersOrRefusal; elements: ElementId[] }
  | { is: 'remove-lines'; text: string; outcome: OffersOrRefusal; lines: Line[] };

/**
 * A hand-written design with comments, a work queue, a placeholder as first token, and consumers that are assigned to
 * services by name.
 */
const BY_HAND = `# Who owns this file: the platform team.
version: 1
name: by-hand
services:
  # Billing is run by finance.
  - { name: billing, owner: finance, consumers: [invoicer] }
  - name: portal # the web shop
    description: Shows things
placeholders:
  - { name: region, type: enum, values: [eu, us] }
subjects:
  # Jobs wait in a queue.
  - { subject: jobs.mail, publishers: [portal], subscribers: [mailer] }
  - { subject: jobs.print, publishers: [portal] }
  - { subject: jobs.scan }
  - subject: "{region}.trips.ended" # one stream for all regions
    publishers: [car]
    subscribers: [billing]
  - { subject: "sales.{region}.made", publishers: [portal], subscribers: [billing, billing-eu] }
  - { subject: "sales.{region}.seen", durability: loss-tolerant }
streams:
  - { name: JOBS, subjects: [jobs.>], retention: workqueue, max_age: 1d } # one worker for each job
  - { name: SALES, subjects: [sales.*.made] }
consumers:
  - { stream: JOBS, durable_name: mailer, filter_subject: jobs.mail }
  - { stream: SALES, durable_name: invoicer }
  - { stream: SALES, durable_name: billing-eu, filter_subject: sales.eu.made }
`;

/** A test design that uses every field in which a subject, a stream name or a consumer name can occur. */
export const WIRED = `version: 1
name: wired
placeholders:
  - { name: region, type: enum, values: [eu, us] }
subjects:
  - { subject: "orders.{region}.made", publishers: [web], subscribers: [bill] }
  - { subject: "orders.{region}.paid", publishers: [web] }
  - { subject: pay.done, publishers: [psp] }
  - { subject: pay.failed, publishers: [psp] }
  - { subject: note.done, subscribers: [ui] }
  - { subject: push.pay, subscribers: [pushed] }
  - { subject: "keys.{region}", publishers: [web] }
streams:
  - { name: ORDERS, subjects: [orders.>], subject_transform: { src: orders.>, dest: v2.> } }
  - { name: PAY, subjects: [pay.>], republish: { src: pay.>, dest: note.> } }
  - { name: COPY, mirror: { name: PAY, filter_subject: pay.done } }
  - name: ALL
    sources:
      - { name: PAY, subject_transforms: [{ src: pay.*, dest: "all.{{wildcard(1)}}" }] }
      - { name: ORDERS, filter_subject: v2.eu.> }
  - { name: KEYS, subjects: [keys.>] }
  - { name: DEAD, subjects: [$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.ORDERS.bill] }
  - { name: KV_prices, subjects: [$KV.prices.>], republish: { src: $KV.prices.>, dest: prices.> } }
consumers:
  - { stream: ORDERS, durable_name: bill, filter_subject: v2.*.made, max_deliver: 3 }
  - { stream: PAY, durable_name: out, deliver_subject: push.pay, filter_subject: pay.failed }
  - { stream: ALL, durable_name: books, filter_subjects: [all.done, v2.eu.paid] }
  - { stream: KEYS, durable_name: first, filter_subject: keys.*.0 }
mappings:
  - { subject: keys.*, to: [{ subject: "keys.{{wildcard(1)}}.{{partition(1,1)}}" }] }
`;

export function sampleText(name: string): string {
  return readFileSync(join(import.meta.dirname, '../../../../../resources/designs', `${name}.yaml`), 'utf8');
}

/** A shop in which no service says what it does for an input. */
export const PIPES = readFileSync(
  join(import.meta.dirname, '../../../design/model/system/testing/shop-of-pipes.yaml'),
  'utf8',
);

/** The design texts to which the tests apply random gestures. */
export const START_TEXTS = ['version: 1\nname: empty\n', BY_HAND, PIPES, sampleText('orders'), WIRED];

export function canvasOf(part: Partial<Design>): Canvas {
  const design = { ...emptyDesign('test'), ...part };
  return { design, system: systemOf(design) };
}

/** Returns the canvas after accepting the offer at index `at`. Throws if the gesture is refused. */
export function after(canvas: Canvas, outcome: OffersOrRefusal | null, at = 0): Canvas {
  const chosen = outcome && 'offers' in outcome ? outcome.offers[at] : undefined;
  if (!chosen) throw new Error(`no offer ${at}: ${JSON.stringify(outcome)}`);
  return canvasOf(applyChange(canvas.design, chosen.edit().change).design);
}

export function elementsOf({ system }: Canvas): ElementId[] {
  return [
    ...system.services.map(({ name }) => `service ${name}` as const),
    ...system.subjects.map(({ name }) => `subject ${name}` as const),
    ...new Set(system.subjects.map(({ domain }) => `domain ${domain}` as const)),
    ...system.stores.flatMap((store) => [
      `stream ${store.name}` as const,
      ...store.consumers.map((consumer) => consumerElement(store, consumer)),
    ]),
  ];
}

/** Returns a function that picks a random item from a list. The same seed gives the same picks. */
export function picker(seed: number): <T>(items: readonly T[]) => T {
  let state = Math.imul(seed, 2_654_435_761) >>> 0;
  return <T>(items: readonly T[]) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return items[Math.floor((state / 2 ** 32) * items.length)] as T;
  };
}

const WORDS = [
  'orders',
  'billing',
  'billing-eu',
  'mail',
  'ORDERS',
  'AUDIT',
  'eu',
  'true',
  'a b',
  'x*',
  'é',
  '007',
  'KV_x',
];
const SUBJECTS = [
  ...['orders', 'sales', 'jobs', 'topic', 'pay', 'note', 'push'].flatMap((domain) =>
    ['made', '{region}.made', '{id}.paid', 'eu.made', '{region}.{id}.sent', '>'].map((rest) => `${domain}.${rest}`),
  ),
  '{region}.trips.begun',
  '{tenant}.made',
  'single',
  'a..b',
];

/** Picks a random gesture on the canvas, and returns it with its outcome. */
export function randomGesture(canvas: Canvas, pick: ReturnType<typeof picker>): Gesture {
  const elements = elementsOf(canvas);
  const lines = linesOf(canvas.system);
  const some = <T>(items: readonly T[]): T[] => Array.from({ length: pick([1, 1, 1, 2, 4]) }, () => pick(items));
  const kinds = [
    'add',
    'drop',
    'drop',
    'connect',
    'connect',
    'connect',
    'connect',
    'rename',
    'rename',
    'duplicate',
    'remove-boxes',
    'remove-lines',
    'remove-lines',
  ] as const;
  const is = elements.length === 0 ? 'add' : pick(kinds);
  const from = pick(elements);
  if (is === 'connect') {
    const line = { from, to: pick(elements.filter((to) => connect(canvas, from, to) !== null)) ?? from };
    return { is, line, text: `connect ${line.from} to ${line.to}`, outcome: connect(canvas, line.from, line.to) };
  }
  if (is === 'drop') {
    const column = pick(['publishers', 'subjects', 'stores', 'stores', 'readers'] as const);
    return { is, text: `drop ${from} on ${column}`, outcome: connectToNothing(canvas, from, column) };
  }
  if (is === 'rename') {
    const name = pick(from.startsWith('subject') ? SUBJECTS : WORDS);
    return { is, element: from, name, text: `rename ${from} to ${name}`, outcome: renameBox(canvas, from, name) };
  }
  const selected = some(elements);
  if (is === 'duplicate')
    return { is, text: `duplicate ${selected.join()}`, outcome: duplicateBoxes(canvas, selected) };
  if (is === 'remove-boxes')
    return { is, elements: selected, text: `remove ${selected.join()}`, outcome: removeBoxes(canvas, selected) };
  if (is === 'remove-lines' && lines.length > 0) {
    const gone = some(lines);
    return { is, lines: gone, text: `remove ${JSON.stringify(gone)}`, outcome: removeLines(canvas, gone) };
  }
  const kind = pick([
    'service',
    'reader',
    'subject',
    'subject',
    'stream',
    'consumer',
    'bucket',
    'object-store',
  ] as const);
  return { is: 'add', text: `add ${kind} near ${from}`, outcome: addBox(canvas, kind, from ?? null) };
}
