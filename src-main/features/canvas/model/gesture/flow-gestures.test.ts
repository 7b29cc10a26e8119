import { describe, expect, test } from 'vitest';
import type { Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import { layOutByFlow } from '#features/design/model/system/flow/by-flow.ts';
import { inputsOf } from '#features/design/model/system/inputs.ts';
import { printChanged } from '#features/design/model/text/keep-lines.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import type { Canvas, OffersOrRefusal } from '#features/design/model/wiring/offer.ts';
import { after, canvasOf, elementsOf, picker, randomGesture, sampleText } from '../testing/gestures.ts';
import { addClients } from './add-clients.ts';
import { connectToNothing } from './connect-to-nothing.ts';
import { connect } from './connect.ts';
import { describeLine, linesOf } from './lines.ts';
import { removeBoxes, removeLines } from './remove.ts';
import { withGesture } from './with-gesture.ts';

const read = (text: string) => canvasOf(parseDesign(text).design ?? {});
const shop = read(sampleText('shop'));
const MAIL = 'input mail.send mailer';
const labels = (outcome: OffersOrRefusal | null) =>
  outcome && 'offers' in outcome ? outcome.offers.map(({ label }) => label) : outcome;
const sentences = ({ system }: Canvas) => linesOf(system).map(describeLine).toSorted();
const serviceIn = ({ design }: Canvas, name: string) => design.services?.find((service) => service.name === name);
const errorsIn = (design: Design) =>
  lintDesign(design).flatMap(({ severity, text }) => (severity === 'error' ? text : []));

describe('a line from an input', () => {
  test('to a request, and to a bucket, adds the outputs to its handler', () => {
    const asking = after(shop, connect(shop, MAIL, 'input price.quote pricing'));
    const putting = after(asking, connect(asking, MAIL, 'stream KV_status'));

    expect(serviceIn(putting, 'mailer')?.handles).toEqual([
      { input: 'mail.send', requests: ['price.quote'], puts: ['KV_status'] },
    ]);
  });

  test('to a service makes a request that the service answers', () => {
    const { design } = after(shop, connect(shop, MAIL, 'service api'));

    expect(design.subjects.at(-1)).toEqual({
      subject: 'topic.event',
      kind: 'request',
      subscribers: [{ name: 'api', queue: 'api' }],
    });
    expect(errorsIn(design)).toEqual([]);
  });

  test('to a stream makes a loss-critical subject that the stream stores', () => {
    expect(sentences(after(shop, connect(shop, MAIL, 'stream PAYMENTS')))).toEqual(
      expect.arrayContaining(['mailer sends payments.event for each mail.send', 'PAYMENTS stores payments.event']),
    );
  });

  test('to what the service has sent by itself replaces that rate', () => {
    const pipes = canvasOf({
      subjects: [
        { subject: 'a.in', rate: 3, publishers: ['api'], subscribers: ['pay'] },
        { subject: 'b.out', rate: 9, publishers: ['pay'] },
      ],
    });

    const { design, system } = after(pipes, connect(pipes, 'input a.in pay', 'subject b.out'));

    expect(design.subjects[1]).toEqual({ subject: 'b.out' });
    expect(system.subjects[1]?.rate).toBe(3);
  });
});

test('a service whose handler is removed still gets its input', () => {
  const own = read(sampleText('shop').replace('subscribers: [{ name: pricing, queue: pricing }]', ''));

  const next = after(own, removeBoxes(own, ['input price.quote pricing']));

  expect(serviceIn(next, 'pricing')?.handles).toBeUndefined();
  expect(sentences(next)).toEqual(sentences(own));
});

describe('a line to a stream', () => {
  const prefixed = canvasOf({
    subjects: ['lib.loan.{id}.opened', 'lib.loan.{id}.closed', 'lib.api.find', 'lib.heartbeat.{id}'].map((subject) => ({
      subject,
    })),
  });
  const OPENED = 'subject lib.loan.{id}.opened';

  test('offers each level of wildcard, and first that of the second token if all subjects share the first', () => {
    expect(labels(connectToNothing(prefixed, OPENED, 'stores'))).toEqual([
      'Store lib.loan.>',
      'Store lib.>',
      'Store lib.loan.*.opened',
    ]);
  });

  test('declares the drawn subject loss-critical', () => {
    const { design } = after(prefixed, connectToNothing(prefixed, OPENED, 'stores'));

    expect(design.subjects.map(({ durability }) => durability)).toEqual([
      'loss-critical',
      undefined,
      undefined,
      undefined,
    ]);
  });
});

test('a line that exists offers its other meanings, and the handler stays', () => {
  const CAPTURED = 'subject payments.{id}.captured';
  const othersOf = (canvas: Canvas): OffersOrRefusal => {
    const outcome = connect(canvas, CAPTURED, 'service shipping');
    return { offers: (outcome && 'refusal' in outcome && outcome.refusal.others?.()) as never };
  };

  const overCore = after(shop, othersOf(shop), 1);
  const again = after(overCore, othersOf(overCore));

  expect(labels(othersOf(shop))).toEqual([
    'Subscribe without a stream: may lose messages',
    'Share in a queue group',
    'A {id} for each instance',
  ]);
  expect(sentences(overCore)).toContain('shipping subscribes to payments.{id}.captured over core NATS');
  expect(sentences(again)).toContain('shipping reads the consumer PAYMENTS/shipping');
  expect(serviceIn(again, 'shipping')?.handles).toEqual(serviceIn(shop, 'shipping')?.handles);
});

test('a lesson that connects a stored subject to a service still gets a core subscription', () => {
  const { design } = withGesture(shop.design, {
    kind: 'connect',
    from: 'subject orders.{region}.placed',
    to: 'service mailer',
  }) as { design: Design };

  expect(design.consumers).toEqual(shop.design.consumers);
});

test('a design without services gets a message to each of its consumers', () => {
  const script = canvasOf({
    streams: [
      { name: 'ORDERS', subjects: ['orders.>'] },
      { name: 'KV_x', subjects: ['$KV.x.>'] },
    ],
    consumers: [
      { stream: 'ORDERS', durable_name: 'eu', filter_subject: 'orders.eu.*' },
      { stream: 'ORDERS', durable_name: 'paid', filter_subject: 'orders.paid' },
    ],
  });

  const next = after(script, addClients(script));

  expect(
    next.system.routes.map(({ publisher, subject, reader }) => `${publisher?.name} ${subject.name} ${reader?.name}`),
  ).toEqual(['orders-publisher orders.eu.* eu', 'orders-publisher orders.paid paid']);
  expect(errorsIn(next.design)).toEqual([]);
  expect(addClients(next)).toBeNull();
});

test.each(Array.from({ length: Number(process.env['JETLAB_SITUATIONS'] ?? 15) }, (_, at) => at + 1))(
  'random gestures on a flow leave no handler without its subjects, seed %i',
  (seed) => {
    const pick = picker(seed);
    let text = sampleText('shop');
    for (let count = 0; count < 30; count += 1) {
      const file = { ...parseDesign(text), text } as Parameters<typeof printChanged>[0];
      const canvas = canvasOf(file.design);
      const inputs = inputsOf(canvas.system).map(({ element }) => element);
      const [from, to] = [pick(inputs), pick([...elementsOf(canvas), ...inputs])];
      const ofInput = [
        () => connect(canvas, from, to),
        () => connectToNothing(canvas, from, 'anywhere'),
        () => removeBoxes(canvas, [from]),
      ];
      const other = randomGesture(canvas, pick);
      const isOfInput = inputs.length > 0 && pick([true, false]);
      const outcome = isOfInput ? pick(ofInput)() : other.outcome;
      const offers = outcome === null ? [] : 'offers' in outcome ? outcome.offers : (outcome.refusal.others?.() ?? []);
      if (offers.length === 0) continue;
      const offer = pick(offers);

      const next = canvasOf(applyChange(canvas.design, offer.edit().change).design);

      const story = `${offer.effect}\n${text}\n${(text = printChanged(file, next.design))}`;
      expect(sentences(read(text)), story).toEqual(sentences(next));
      expect(
        lintDesign(next.design)
          .filter(({ rule }) => rule.startsWith('unknown-') && rule !== 'unknown-placeholder')
          .map((found) => found.text),
        story,
      ).toEqual([]);
      const outputs = ({ system }: Canvas) => system.handlers.flatMap((handler) => handler.outputs).length;
      if (!isOfInput && other.is === 'rename') expect(outputs(next), story).toBe(outputs(canvas));
      for (const link of layOutByFlow(next.system, { width: 900, height: 600 }).links) {
        expect(link.path, story).not.toContain('NaN');
        expect(removeLines(next, link.lines), story).not.toMatchObject({
          refusal: { reason: 'There is no such line.' },
        });
      }
    }
  },
);
