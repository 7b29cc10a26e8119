import { formatLength } from '#basics/text/elapsed.ts';
import { holds, notAsked, unknown, type Invariant } from '../invariant.ts';

export const wholeAgain: Invariant = {
  id: 'whole-again',
  title: 'Every replica is up to date again within the limit',
  kind: 'limit',
  check({ history }) {
    const { faults, limits, wholeAgainAt, lengthMs } = history;
    const limitMs = limits.wholeAgainMs;
    if (limitMs === null || faults.length === 0) return notAsked('The experiment has no limit.');
    const healedAt = Math.max(...faults.map((fault) => fault.endedAt ?? lengthMs));
    const allowed = `the limit is ${formatLength(limitMs)}`;
    if (wholeAgainAt === null) {
      const waitedMs = lengthMs - healedAt;
      if (waitedMs <= limitMs) return unknown(`The run ended ${formatLength(waitedMs)} after the last fault.`);
      const text = `A replica was still behind ${formatLength(waitedMs)} after the end of the last fault; ${allowed}.`;
      return { state: 'violated', text, named: [], count: 1 };
    }
    const tookMs = Math.max(0, wholeAgainAt - healedAt);
    const text = `${formatLength(tookMs)} after the end of the last fault; ${allowed}.`;
    return tookMs <= limitMs ? holds(text) : { state: 'violated', text, named: [], count: 1 };
  },
};
