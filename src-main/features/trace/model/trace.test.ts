import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { traceOf } from '#broker/observe/trace/model/summary.ts';
import { traceLines } from '#broker/observe/trace/model/trace-text.ts';
import type { Span, Trace } from '#broker/observe/trace/model/trace.ts';
import { axisOf } from './axis.ts';
import { otlpOf } from './otlp.ts';
import { pictureOf } from './picture.ts';

const BEGAN = 1_800_000_000_000;
const ms = fc.oneof(fc.nat(50), fc.nat(20_000));
const step = fc.record({
  above: fc.nat(),
  afterMs: ms,
  lengthMs: fc.option(ms, { freq: 10 }),
  kind: fc.constantFrom('send', 'input', 'wait'),
  isGuess: fc.constantFrom(false, false, false, true),
  target: fc.string({ unit: 'binary', maxLength: 12 }),
});
const traces = fc.array(step, { minLength: 1, maxLength: 30 }).map((steps): Trace => {
  const spans: Span[] = [];
  for (const [id, { above, afterMs, lengthMs, kind, isGuess, target }] of steps.entries()) {
    const parent = id === 0 ? undefined : spans[above % id];
    const at = (parent?.at ?? BEGAN) + afterMs;
    spans.push({
      id,
      parent: parent?.id ?? null,
      depth: (parent?.depth ?? -1) + 1,
      kind,
      program: kind === 'wait' ? null : `p${above % 3}`,
      name: kind,
      target: `<b>${target}`,
      subject: target,
      at,
      endedAt: lengthMs === null ? null : at + lengthMs,
      outcome: kind === 'wait' ? 'waited' : 'received',
      level: 'ok',
      result: '',
      tie: parent ? { by: 'same id', where: 'payload', certainty: isGuess ? 'guess' : 'known' } : null,
      isCounted: parent === undefined || (parent.isCounted && !isGuess),
      call: id,
      node: null,
      stream: null,
      sequence: null,
      consumer: null,
      delivery: null,
    });
  }
  const readAt = Math.max(...spans.map(({ at, endedAt }) => endedAt ?? at)) + 5;
  return traceOf({ title: 'A #1', id: null, spans, focus: 0, notes: [], isCut: false, readAt }, []);
});
const forAll = (check: (trace: Trace) => void) => fc.assert(fc.property(traces, check), { seed: 1, numRuns: 200 });

test('the figures are those of the spans that are no guess, and waiting is a part of the whole', () => {
  return forAll(({ spans, totalMs, waitingMs, readAt }) => {
    const ends = spans.filter(({ isCounted }) => isCounted).map(({ endedAt }) => endedAt ?? readAt);
    expect(totalMs).toBe(Math.max(...ends) - spans[0]!.at);
    expect(waitingMs).toBeLessThanOrEqual(totalMs);
  });
});

test('the axis keeps the order of times, and folds only where nothing begins or ends', () => {
  return forAll((trace) => {
    const { placeOf, folds, ticks } = axisOf(trace);
    const places = trace.spans
      .flatMap(({ at, endedAt }) => [at, endedAt ?? trace.readAt])
      .toSorted((a, b) => a - b)
      .map(placeOf);
    expect(places.every((place, at) => place >= (places[at - 1] ?? 0) - 1e-9 && place <= 1 + 1e-9)).toBe(true);
    expect(places.filter((place) => folds.some(({ from, to }) => place > from + 1e-9 && place < to - 1e-9))).toEqual(
      [],
    );
    expect(ticks.length).toBeLessThan(15);
    expect(axisOf(trace, { isFolding: false }).folds).toEqual([]);
  });
});

test('OTLP has each span once, and a parent only for a known tie', () => {
  return forAll((trace) => {
    type Exported = { spanId: string; parentSpanId?: string; links?: object[]; startTimeUnixNano: string };
    const { resourceSpans } = JSON.parse(otlpOf([trace])) as {
      resourceSpans: { scopeSpans: [{ spans: Exported[] }] }[];
    };
    const all = resourceSpans.flatMap(({ scopeSpans }) => scopeSpans[0].spans);
    const ids = new Set(all.map(({ spanId }) => spanId));
    expect(ids.size).toBe(trace.spans.length);
    expect(all.filter(({ parentSpanId }) => ids.has(parentSpanId ?? ''))).toHaveLength(
      trace.spans.filter(({ tie }) => tie?.certainty === 'known').length,
    );
    expect(all.map(({ startTimeUnixNano }) => BigInt(startTimeUnixNano))).toContain(BigInt(trace.at) * 1_000_000n);
  });
});

test('a subject stays text in the picture and in the terminal', () => {
  return forAll((trace) => {
    expect(pictureOf(trace)).not.toMatch(/<b>|NaN|Infinity/);
    expect(traceLines(trace).join('')).not.toMatch(/\p{Cc}/u);
  });
});
