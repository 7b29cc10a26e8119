import { formatCount } from '#domain/text/count.ts';
import { kindAndName } from '#features/design/model/system/system.ts';
import { explainLoss } from '../explain-loss.ts';
import type { TraceStep } from '../status.ts';
import { flowsOf, type Ledger, type Pass } from './ledger.ts';

/** A line that a message has passed, with the milliseconds since it was sent. */
export type TimedPass = Pass & { afterMs: number };

/**
 * Returns the steps of one message: first the lines that it has passed, then the lines on which it waits, is lost,
 * or cannot be observed.
 */
export function traceSteps(
  ledger: Ledger,
  message: { id: number; subject: string; passes: readonly TimedPass[] },
): TraceStep[] {
  const { id, subject, passes } = message;
  const passed = inCausalOrder(passes.filter(({ hasFailed }) => !hasFailed)).map((pass, at): TraceStep => {
    const [kind, name] = kindAndName(pass.to);
    const [fromKind, from] = kindAndName(pass.from ?? 'service Jetlab');
    const texts: Record<string, string> = {
      subject:
        at === 0
          ? `${from} sent ${subject}`
          : fromKind === 'stream'
            ? `${from} republished it as ${name}`
            : `A mapping made it ${name}`,
      stream: `${name} stored it as ${formatCount(pass.seq ?? null)}`,
      consumer: `The consumer ${name.slice(name.indexOf('/') + 1)} delivered it`,
      service: `${name} handled it`,
    };
    const node = pass.node ?? null;
    return { from: pass.from, to: pass.to, node, afterMs: pass.afterMs, outcome: 'passed', text: texts[kind] ?? '' };
  });
  const afterMs = Math.max(0, ...passes.map((pass) => pass.afterMs));
  const open = [...ledger.lines.values()].flatMap((tracked): TraceStep[] => {
    const { through, readers } = tracked.line;
    const stream = through.kind === 'core' ? undefined : ledger.streams.get(through.stream)?.stream;
    const isStored = stream === undefined || tracked.stored.has(id);
    const consumer = through.kind === 'stream' ? through.consumer : null;
    const [end] = isStored ? flowsOf(tracked.line) : [];
    const [from, to] =
      end ??
      (isStored && consumer !== null
        ? ([`stream ${stream?.name}`, `consumer ${stream?.name}/${consumer}`] as const)
        : ([passes[0]?.to ?? null, `stream ${stream?.name}`] as const));
    const step = (outcome: TraceStep['outcome'], text: string) => [{ from, to, node: null, afterMs, outcome, text }];
    const reader = readers.join(', ') || 'a reader';
    const cause = tracked.causeOf(id);
    if (cause !== null)
      return step(
        'lost',
        explainLoss(cause, tracked.line, stream, { ...ledger.evidenceOf(tracked), maxReplicas: 1, isSingle: true })
          .text,
      );
    const isWaiting = tracked.waiting.has(id);
    if (isWaiting && !isStored) return step('waiting', `${stream?.name} has not stored it yet`);
    const isHandled = tracked.handled.has(id);
    if (isWaiting ? tracked.hasOwnReader && through.kind !== 'stream' : tracked.unobserved.has(id) && !isHandled) {
      return step('unknown', `Jetlab cannot see whether your program for ${reader} got it`);
    }
    if (isWaiting) return step('waiting', `It waits for ${reader}`);
    // A poll of the consumer can show that the user's program has the message, although Jetlab saw no ack.
    const isUnseen = isHandled && consumer !== null && !tracked.isRemoved && !passed.some((pass) => pass.from === from);
    return isUnseen ? step('passed', `The consumer ${consumer} counts it as handled by ${reader}`) : [];
  });
  return [...withFailures(passed, passes), ...new Map(open.map((step) => [`${step.from} ${step.to}`, step])).values()];
}

/** Inserts one step for each reader that failed on the message, before the step in which that reader handles it. */
function withFailures(passed: readonly TraceStep[], passes: readonly TimedPass[]): TraceStep[] {
  const steps = [...passed];
  const failed = passes.filter(({ hasFailed }) => hasFailed);
  for (const own of Map.groupBy(failed, ({ from, to }) => `${from} ${to}`).values()) {
    const { from, to, afterMs } = own.at(-1) as TimedPass;
    const text = `${kindAndName(to)[1]} failed on it${own.length === 1 ? '' : ` in ${formatCount(own.length)} deliveries`}`;
    const at = steps.findIndex((step) => step.from === from && step.to === to);
    steps.splice(at === -1 ? steps.length : at, 0, { from, to, node: null, afterMs, outcome: 'waiting', text });
  }
  return steps;
}

/**
 * Sorts the hops of a message, so that it enters a stream or subject before it leaves it. The hops can be recorded out
 * of order, because a reader can get a message before the publisher gets its ack.
 */
function inCausalOrder(passes: readonly TimedPass[]): TimedPass[] {
  const ordered: TimedPass[] = [];
  const left = new Set(passes);
  const add = (pass: TimedPass, afterMs: number): void => {
    left.delete(pass);
    const isOrigin = pass.from?.startsWith('stream ') || pass.from?.startsWith('subject ');
    for (const earlier of left) if (isOrigin && earlier.to === pass.from) add(earlier, afterMs);
    ordered.push({ ...pass, afterMs });
  };
  for (const pass of left) add(pass, pass.afterMs);
  return ordered;
}
