import { isJetlabError } from '#basics/errors/errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { formatResult } from '#broker/cluster/member/model/format.ts';
import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import type { MemberAim, MemberStep } from '../model/experiment-file.ts';
import { withLoadClient } from './aims.ts';
import type { Judged } from './conditions.ts';
import { stepTitle } from './format-step.ts';
import type { RunState } from './run-state.ts';

/**
 * Changes the members of the lab, and resolves when the change has ended. The change is recorded like a fault, so that
 * the experiment's `limits` apply to it. The proof of the change is the list of members that the servers report.
 */
export async function changeMembers(run: RunState, step: MemberStep): Promise<Judged> {
  const { context, file } = run.o;
  const id = `step ${run.o.schedule.steps.indexOf(step) + 1}`;
  run.wholeAgainAt = null;
  run.hasChangedMembers = true;
  run.faults.misbehaves(id, stepTitle(step), 'the members', run.clock());
  run.reportFaults();
  try {
    const { result } = await context.members.make(await changeOf(step, run), file.stream.name);
    const evidence = result ? formatResult(result) : '';
    run.faults.proved(id, evidence);
    return { holds: true, evidence };
  } catch (error) {
    if (!isJetlabError(error)) throw error;
    run.faults.unproved(id, error.message);
    return { holds: false, evidence: `${error.message} ${error.help}` };
  } finally {
    run.faults.behaves(id, run.clock());
    run.reportFaults();
  }
}

async function changeOf(step: MemberStep, run: RunState): Promise<MemberChange> {
  const nodeOf = async (aim: MemberAim): Promise<NodeName> => {
    if ('by' in aim) return run.o.context.members.nodeOf(withLoadClient(aim, run.clientNode));
    return run.faults.nodeHitBy(aim.fault);
  };
  switch (step.do) {
    case 'node.add':
      return { kind: 'add' };
    case 'node.evacuate':
      return { kind: 'evacuate', node: await nodeOf(step.node) };
    case 'node.remove':
      return { kind: 'remove', node: await nodeOf(step.node) };
    case 'node.replace':
      return { kind: 'replace', node: await nodeOf(step.node) };
    case 'replica.move': {
      const to = step.to && (await nodeOf(step.to));
      return { kind: 'move', stream: run.o.file.stream.name, from: await nodeOf(step.from), to };
    }
    case 'leaders.balance':
      return { kind: 'balance' };
  }
}
