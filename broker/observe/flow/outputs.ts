import { isProblem } from '../call/model/call.ts';
import { levelOf } from '../call/query/describe-call.ts';
import { CallRecord } from '../call/record.ts';
import { describeTie, type Tie } from '../trace/model/trace.ts';
import type { Ties } from '../trace/ties.ts';
import { meanRate, medianDuration, recentRate } from './figures.ts';
import { hasFailed, type InputCalls } from './inputs.ts';
import type { SeenOutput } from './model/flows.ts';

/** The causes of so many messages of an output are looked up, and stand for all. */
const SAMPLES = 120;
/** An output has causes if ids tie this share of its messages to inputs. */
const MIN_TIED = 0.5;
/** Time alone ties a heartbeat to whatever a busy program handles. So it counts only if nearly each input has the output. */
const MIN_PER_GUESS = 0.9;
/** An input with a smaller share of the ties is taken for a wrong tie. */
const MIN_SHARE = 0.02;

/** The messages that one service has sent to one subject or bucket. */
export interface OutputCalls {
  service: string;
  target: string;
  isBucket: boolean;
  calls: CallRecord[];
}

/**
 * Splits an output by the inputs that caused it. Each part belongs to the service that had the input: a framework can
 * listen on one connection, and publish on one with another name.
 */
export function describeOutput(
  { service, target, isBucket, calls }: OutputCalls,
  inputOf: (call: CallRecord) => InputCalls | undefined,
  ties: Ties,
): { service: string; output: SeenOutput }[] {
  const { now } = ties.snapshot;
  // A publish counts as a request until its ack has come.
  const verb = isBucket
    ? 'puts'
    : calls.filter(({ operation, outcome }) => operation === 'request' && outcome !== 'waiting').length * 2 >
        calls.filter(({ outcome }) => outcome !== 'waiting').length
      ? 'requests'
      : 'publishes';
  const part = (share: number, cause: SeenOutput['cause']): SeenOutput => ({
    verb,
    target,
    cause,
    count: Math.round(calls.length * share),
    errors: Math.round(calls.filter((call) => isProblem(levelOf(call))).length * share),
    perSecond: recentRate(calls, now) * share,
    meanPerSecond: meanRate(calls),
    tookMs: medianDuration(calls, now),
  });

  const sample = evenlyFrom(calls);
  const tied = sample.flatMap((call): { input: InputCalls; tie: Tie }[] => {
    const cause = ties.causeOf(call);
    const input = cause?.step instanceof CallRecord ? inputOf(cause.step) : undefined;
    return cause && input ? [{ input, tie: cause.tie }] : [];
  });
  const known = tied.filter(({ tie }) => tie.certainty !== 'guess');
  const isKnown = known.length >= sample.length * MIN_TIED;
  const groups = [...Map.groupBy(isKnown ? known : tied, ({ input }) => input)].filter(
    ([, own]) => own.length >= sample.length * MIN_SHARE,
  );
  const counted = groups.reduce((sum, [, own]) => sum + own.length, 0);
  const parts = groups.map(([input, own]) => {
    const share = own.length / counted;
    const perInput = perInputOf(calls.length * share, input.calls, verb === 'requests', now);
    return {
      service: input.service,
      output: part(share, { input: input.input, tie: describeTie(own[0]?.tie as Tie), perInput }),
    };
  });
  const isCaused =
    parts.length > 0 &&
    (isKnown || (counted >= sample.length * MIN_PER_GUESS && parts.every(({ output }) => isSteady(output))));
  return isCaused ? parts : [{ service, output: part(1, null) }];
}

function isSteady({ cause }: SeenOutput): boolean {
  const perInput = cause?.perInput ?? 0;
  return perInput >= MIN_PER_GUESS && Math.abs(perInput - Math.round(perInput)) <= 1 - MIN_PER_GUESS;
}

/** Some calls from all over a list. The stride is no whole number, so that causes which take turns are all met. */
function evenlyFrom(calls: readonly CallRecord[]): readonly CallRecord[] {
  if (calls.length <= SAMPLES) return calls;
  const golden = (Math.sqrt(5) - 1) / 2;
  return Array.from(
    { length: SAMPLES },
    (_, at) => calls[Math.floor(((at * golden) % 1) * calls.length)] as CallRecord,
  );
}

/** As in a design, requests count for each attempt, and all else for each attempt that succeeds. */
function perInputOf(outputs: number, inputs: readonly CallRecord[], areRequests: boolean, now: number): number {
  // The log goes on while it is read. An input that has ended since then can have outputs that were not counted.
  const ended = inputs.filter(({ outcome, endedAt }) => outcome !== 'waiting' && (endedAt ?? 0) <= now);
  const open = inputs.length - ended.length;
  const done = Math.max(1, ended.length - (areRequests ? 0 : ended.filter(hasFailed).length));
  const whole = Math.max(1, Math.round(outputs / (done + open / 2)));
  // A message that is still in the program may or may not have caused its outputs yet.
  const isWhole = outputs >= 0.97 * whole * done && outputs <= 1.03 * whole * (done + open);
  return isWhole ? whole : outputs / done;
}
