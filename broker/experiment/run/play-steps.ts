import type { ScheduledStep } from '../schedule/schedule.ts';
import { withLoadClient } from './aims.ts';
import { assertionWaitMs, judge, type Judged } from './conditions.ts';
import { formatClientFault, formatCondition, formatLoginChange, stepTitle } from './format-step.ts';
import { changeMembers } from './member-steps.ts';
import type { RunState } from './run-state.ts';
import { takesLeaderAway } from './takes-leader-away.ts';

/** Runs the experiment's steps in order. Stops at the first step that fails, and skips the rest. */
export async function playSteps(run: RunState): Promise<void> {
  const { schedule, tracker } = run.o;
  for (const [index, step] of schedule.steps.entries()) {
    if (run.isOver) return breakOff(run, index);
    tracker.stepBegins(index);
    const { holds, evidence } = await play(run, step);
    if (run.isOver && (step.do === 'pause' || !holds)) return breakOff(run, index);
    tracker.stepEnds(index, holds ? 'done' : 'failed', evidence);
    if (!holds) return tracker.skip(index + 1);
  }
}

/** Skips the steps from index `from` on, because the run was stopped early, and records them as not run. */
function breakOff(run: RunState, from: number): void {
  run.brokenOff = run.o.schedule.steps.slice(from).map(stepTitle);
  run.o.tracker.skip(from);
}

async function play(run: RunState, step: ScheduledStep): Promise<Judged> {
  const at = run.clock();
  switch (step.do) {
    case 'wait': {
      const judged = await run.until(() => judge(step.for, run.facts(at)), step.within);
      if (step.for === 'steady' && judged.holds) run.steady.leader ??= run.watch.leader;
      if (judged.holds || run.isOver) return judged;
      const text = `${formatCondition(step.for)} within ${step.within / 1_000} s`;
      run.assertions.push({ at, text, ...judged });
      return judged;
    }
    case 'assert': {
      await run.freshStatus(at);
      const judged = await run.until(() => judge(step.that, run.facts(at)), assertionWaitMs(step.that));
      run.assertions.push({ at, text: formatCondition(step.that), ...judged });
      return judged;
    }
    case 'pause':
      await run.sleep(step.for);
      return DONE;
    case 'inject':
      return inject(run, step);
    case 'misbehave': {
      const client = 'consumer' in step.client ? step.client.consumer : step.client.publisher;
      run.wholeAgainAt = null;
      run.faults.misbehaves(step.id, formatClientFault(step.client), client, at);
      run.clients?.misbehave(step.id, step.client);
      run.reportFaults();
      return DONE;
    }
    case 'change': {
      const about = step.login.kind === 'login.certificate' ? 'the servers' : step.login.user;
      run.wholeAgainAt = null;
      run.faults.misbehaves(step.id, formatLoginChange(step.login), about, at);
      const evidence = await run.guests.set(step.id, step.login);
      run.faults.proved(step.id, evidence);
      run.reportFaults();
      return { holds: true, evidence };
    }
    case 'node.add':
    case 'node.evacuate':
    case 'node.remove':
    case 'node.replace':
    case 'replica.move':
    case 'leaders.balance':
      return changeMembers(run, step);
    case 'heal':
      await run.heal(step.id);
      return DONE;
  }
}

const DONE: Judged = { holds: true, evidence: '' };

async function inject(run: RunState, step: Extract<ScheduledStep, { do: 'inject' }>): Promise<Judged> {
  const { context, tracker } = run.o;
  const { leader, holders } = run.watch;
  run.wholeAgainAt = null;
  const injection = await context.faults.inject(withLoadClient(step.fault, run.clientNode), step.bound ?? null);
  if (leader !== null && takesLeaderAway(injection, leader, holders)) tracker.takesLeader(step.id);
  run.faults.injected(step.id, injection);
  run.reportFaults();
  return { holds: true, evidence: injection.title };
}
