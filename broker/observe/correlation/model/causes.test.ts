import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Causes } from './causes.ts';
import { readIds } from './ids.ts';
import type { Input, Output } from './work.ts';

const UUIDS = await fc.sample(fc.noBias(fc.uuid()), { seed: 1, numRuns: 100 });
const idsOf = (body: unknown) => readIds({ subject: '', headers: '', payload: JSON.stringify(body) }, 64);
const each = <T>(count: number, make: (n: number) => T): T[] => Array.from({ length: count }, (_, n) => make(n));

function sent(at: number, body: unknown, more: Partial<Output> = {}): Output {
  return { at, program: 'shop', connection: 1, kind: 'result', ids: idsOf(body), content: at, ...more };
}

function got(at: number, until: number | null, body: unknown, more: Partial<Input> = {}): Input {
  const rest = { until, isDropped: false, isWatched: false, closedAt: Infinity, message: String(at) };
  return { ...sent(at, body), kind: 'order', ...rest, ...more };
}

/** For each output, the place of the input that is its known cause; `null` if none is known. */
function knownCauses(inputs: Input[], outputs: Output[]): (number | null)[] {
  const causes = new Causes(inputs, outputs);
  return outputs
    .map((output) => causes.of(output))
    .map((cause) => (cause?.certainty === 'known' ? inputs.indexOf(cause.inputs[0]!) : null));
}

test('an amount that equals the number of an order ties nothing, and a copied number ties each result', async () => {
  const amounts = fc.array(fc.noBias(fc.integer({ min: 1, max: 40 })), { minLength: 40, maxLength: 40 });
  await fc.assert(
    fc.property(amounts, (amount) => {
      const orders = each(40, (n) => got(n, 200 + 10 * n, { order: n + 1, amount: amount[39 - n] }));
      const results = (isCopied: boolean) =>
        each(40, (n) => sent(195 + 10 * n, { amount: amount[n], ...(isCopied && { order: n + 1 }) }));

      expect(knownCauses(orders, results(false))).toEqual(each(40, () => null));
      expect(knownCauses(orders, results(true))).toEqual(each(40, (n) => n));
    }),
    { seed: 1, numRuns: 30 },
  );
});

test.each([
  ['a prefixed number', (n: number) => `ord-${n}`],
  ['an e-mail address', (n: number) => `${'abcde'[n]}.lovelace@example.org`],
  ['random letters', (n: number) => `ord_KYOhyxorjXT${'abcde'[n]}`],
])('%s ties results that come in any order', (_, idOf) => {
  const orders = each(5, (n) => got(n, 100, { id: idOf(n) }));

  expect(
    knownCauses(
      orders,
      [3, 0, 4, 2, 1].map((n, at) => sent(50 + at, { order: idOf(n) })),
    ),
  ).toEqual([3, 0, 4, 2, 1]);
});

test('a handler that acks first is not known to work on a second delivery that waits in its buffer', () => {
  const deliveries = [0, 1].flatMap((round) =>
    each(20, (n) => got(100 * round + n, 500 + 400 * round + 20 * n, { id: UUIDS[n] }, { message: `S ${n}` })),
  );
  const results = each(20, (n) => sent(510 + 20 * n, { order: UUIDS[n] }));

  const causes = new Causes(deliveries, results);

  expect(results.map((result) => causes.of(result))).toMatchObject(
    each(20, (n) => ({ certainty: 'message', inputs: [{ message: `S ${n}` }] })),
  );
});

test.each([
  ['its first result came before the next delivery', { until: 1_010, isDropped: false }, [1_020, 1_200]],
  ['its ack was lost with the connection', { until: 1_005, isDropped: true }, [1_200]],
])('a handler that acks first can still work on a delivery although %s', (_, first, resultsAt) => {
  const usual = each(5, (n) => got(100 * n, 100 * n + 10, { id: UUIDS[n] }));
  const twice = [
    got(1_000, null, { id: UUIDS[5] }, { ...first, message: 'S 6' }),
    got(1_100, 1_500, { id: UUIDS[5] }, { message: 'S 6' }),
  ];
  const results = [
    ...each(5, (n) => sent(100 * n + 20, { order: UUIDS[n] })),
    ...resultsAt.map((at) => sent(at, { order: UUIDS[5] })),
  ];

  const cause = new Causes([...usual, ...twice], results).of(results.at(-1)!);

  expect(cause).toMatchObject({ certainty: 'message', inputs: [{ message: 'S 6' }] });
});

test('a handler that acks last is known to work on the delivery that follows a lost ack', () => {
  const deliveries = [0, 1_000].map((at) => got(at, at + 20, { id: UUIDS[0] }, { message: 'S 1' }));
  const results = [10, 1_010].map((at) => sent(at, { order: UUIDS[0] }));

  expect(knownCauses(deliveries, results)).toEqual([0, 1]);
});

test('a copied number ties its result although most other orders have come twice', () => {
  const numbers = [...each(10, (n) => n + 1), ...each(36, (n) => 11 + (n % 18))];
  const orders = numbers.map((order, n) => got(n, 200 + 10 * n, { order }));
  const results = numbers.map((order, n) => sent(195 + 10 * n, { order }));

  expect(knownCauses(orders, results).slice(0, 10)).toEqual(each(10, (n) => n));
});

test('a copied number ties its result while the buffer of a slow handler fills with further deliveries', () => {
  const orderOf = (n: number) => 1 + ((n * 7) % 20);
  const deliveries = each(80, (n) => got(n, 200 + 10 * n, { order: orderOf(n) }));
  const inputs = deliveries.map((delivery, n) => ({ ...delivery, message: `S ${orderOf(n)}` }));
  const results = each(80, (n) => sent(195 + 10 * n, { order: orderOf(n) }));

  const causes = new Causes(inputs, results);

  expect(results.map((result) => causes.of(result)?.inputs[0]?.message)).toEqual(each(80, (n) => `S ${orderOf(n)}`));
});

test('a heartbeat that names the latest order is not its result', () => {
  const orders = each(4, (n) => got(1_000 * n, 1_000 * n + 20, { id: UUIDS[n] }));
  const beats = each(20, (n) => sent(100 + 200 * n, { last: UUIDS[Math.floor(n / 5)] }));

  expect(new Set(knownCauses(orders, beats))).toEqual(new Set([null]));
});

test('a message long after an ack is not known to be its result', () => {
  const orders = each(4, (n) => got(10 * n, 10 * n + 1, { id: UUIDS[n] }));
  const after = (ms: number) =>
    knownCauses(
      orders,
      each(4, (n) => sent(10 * n + ms, { refund: UUIDS[n] })),
    );

  expect(after(700)).toEqual([0, 1, 2, 3]);
  expect(after(5_000)).toEqual([null, null, null, null]);
});

test('a value from a watched key does not take the result from the order', () => {
  const price = got(0, null, { version: UUIDS[99] }, { kind: 'price', isWatched: true });
  const orders = each(6, (n) => got(10 + n, 100, { id: UUIDS[n] }));
  const results = each(6, (n) => sent(50 + n, { order: UUIDS[n], version: UUIDS[99] }));

  expect(knownCauses([price, ...orders], results)).toEqual([1, 2, 3, 4, 5, 6]);
});

test('another connection counts as the same process only while it has the input open', () => {
  const publisher = { program: 'shop-publisher', connection: 2 };
  const results = each(4, (n) => sent(100 * n + 5, { id: UUIDS[n] }, publisher));
  const inputs = (isOpen: boolean) => each(4, (n) => got(100 * n, isOpen ? 100 * n + 9 : null, { id: UUIDS[n] }));

  expect(knownCauses(inputs(true), results)).toEqual([0, 1, 2, 3]);
  expect(knownCauses(inputs(false), results)).toEqual([null, null, null, null]);
});
