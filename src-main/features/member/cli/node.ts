import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { memberError } from '#broker/cluster/member/model/errors.ts';
import { formatChange, losesData, lossesOf } from '#broker/cluster/member/model/format.ts';
import type {
  MemberChange,
  MemberOperation,
  MemberPlan,
  ResultGroup,
} from '#broker/cluster/member/model/member-change.ts';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { askYes } from '#cli/confirm-loss.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { NODE_HELP, nodeOf } from '#features/cluster/cli/node-of.ts';
import {
  formatChangedPlan,
  formatGroups,
  formatOperation,
  formatPlan,
  formatRisk,
  formatStep,
} from './format-members.ts';

interface Options {
  dryRun?: boolean;
  confirm?: string;
}

const ON_NODE = {
  evacuate: 'move the replicas of a node to other nodes while clients work; the node stays',
  remove: 'take a node out of the cluster for good, and delete its data',
  replace: 'put a new node in the place of a dead or running one; it takes over its replicas and its address',
} as const;

/** Defines `jetlab node`, whose subcommands change the members of the running lab. */
export function memberCommand(node: Command, cli: () => Cli): void {
  const define = (usage: string, does: string): Command =>
    node.command(usage).description(does).option('--dry-run', 'show what would move or be lost, and change nothing');
  const run = (options: Options, read: (lab: Lab) => MemberChange | Promise<MemberChange>): Promise<void> =>
    withLab(cli(), async (lab) => changeMembers(lab, cli(), await read(lab), options));

  define('add', 'start one more node, with links to all others').action((options: Options) =>
    run(options, () => ({ kind: 'add' })),
  );

  for (const kind of ['evacuate', 'remove', 'replace'] as const) {
    const command = explainArguments(define(`${kind} <node>`, ON_NODE[kind]), NODE_HELP);
    if (kind !== 'evacuate') command.option('--confirm <node>', 'repeat the name of the node; needed if data is lost');
    command.action((word: string, options: Options) =>
      run(options, async (lab) => ({ kind, node: await nodeOf(lab, word) })),
    );
  }

  define('move <stream>', 'move one replica of a stream, with its consumers, to another node')
    .requiredOption('--from <node>', 'the node that has the replica, by name or role')
    .option('--to <node>', 'the node that gets it (default: the servers choose)')
    .action((stream: string, options: Options & { from: string; to?: string }) =>
      run(options, async (lab) => ({
        kind: 'move',
        stream,
        from: await nodeOf(lab, options.from),
        ...(options.to !== undefined && { to: await nodeOf(lab, options.to) }),
      })),
    );

  define('balance', 'spread the leaders of streams and consumers evenly over the nodes').action((options: Options) =>
    run(options, () => ({ kind: 'balance' })),
  );
}

async function changeMembers(lab: Lab, cli: Cli, change: MemberChange, options: Options): Promise<void> {
  const { out } = cli;
  const plan = await lab.host.call('member.preview', { change });
  if (plan.refusal) throw JetlabError.fromData(plan.refusal as ErrorData);
  if (options.dryRun) return out.answer(plan, (style) => formatPlan(plan, style));

  const earlier = await valueOf(lab, 'member.operation', null);
  // Refuse at once if another change is running. The host would refuse too, but only after this command has printed a
  // preview of a half-changed lab.
  if (earlier?.state === 'running')
    throw memberError('member-change-running', { running: `“${formatChange(earlier.plan.change)}”` });

  const remark = (lines: readonly string[]): void => lines.forEach((line) => out.isJson || out.remark(line));
  remark([...formatGroups(plan, out.style), ...plan.notes]);
  const confirm = options.confirm ?? (await askForLoss(cli, plan));
  const progress = progressLines(cli);
  let isFirst = true;
  const stop = lab.host.watch('member.operation', null, (operation) => {
    if (operation === null || operation.id === earlier?.id) return;
    if (isFirst) remark(formatChangedPlan(plan, operation.plan, out.style));
    isFirst = false;
    remark(progress(operation));
    if (operation.state === 'failed') remark(formatOperation(operation, out.style));
  });
  // `--confirm` accepts any loss of data. A confirmation at the prompt accepts only the losses that the preview showed.
  const agreed = { ...(confirm && { confirm }), ...(options.confirm === undefined && { mayLose: lossesOf(plan) }) };
  const changing = lab.host.call('member.change', { change, ...agreed });
  const ended = await Promise.race([changing, cli.interrupt.requested().then(() => null)]).finally(stop);
  if (ended === null) {
    out.remark('The change goes on in the lab. `jetlab events` shows when it has ended.');
    process.exitCode = EXIT.interrupted;
    return;
  }
  remark(progress(ended));
  out.answer(ended, (style) => formatOperation(ended, style));
  if (hasProblem(ended)) process.exitCode = EXIT.fail;
}

/** Whether a finished change has left a group without a leader, or has lost data that its plan did not name. */
function hasProblem({ plan, result, load }: MemberOperation): boolean {
  const agreed = lossesOf(plan);
  const isBad = ({ id, leader, isLost }: ResultGroup) => leader === null || (isLost && !agreed.includes(id));
  return Boolean(load?.missing) || (result?.groups ?? []).some(isBad);
}

/**
 * If the change loses data, asks the user at the terminal to confirm it. A script must pass `--confirm` instead.
 *
 * @throws JetlabError `not-allowed` if the loss is not confirmed
 */
async function askForLoss(cli: Cli, plan: MemberPlan): Promise<string | null> {
  const { confirm, groups } = plan;
  const risk = formatRisk(plan);
  if (confirm === null || (await askYes(cli, `This ${risk}. You cannot undo it. Continue?`))) return confirm;
  const [first, ...others] = groups.filter(losesData).map(({ label }) => label);
  throw commandError('not-allowed', {
    reason: `it ${risk} of ${first}${others.length > 0 ? ` and ${others.length} more` : ''}`,
    wayOut: `Nothing was changed. To accept the loss, add --confirm ${confirm}.`,
  });
}

/** Returns a function that formats the progress of a change. Each call returns only the lines that are new. */
function progressLines({ out: { style } }: Cli): (operation: MemberOperation) => string[] {
  const printed = new Set<string>();
  const once = (key: string, lines: string[]): string[] => (printed.has(key) ? [] : (printed.add(key), lines));
  return ({ steps, moves }) =>
    steps
      .filter(({ startedAt }) => startedAt !== null)
      .flatMap((step, i) => [
        ...once(step.id, formatStep(`${i + 1}.`, step, style)),
        ...(step.kind === 'catch-up' ? moves.filter(({ kind }) => kind === 'stream') : []).flatMap((move) =>
          move.statuses.flatMap(({ description }) =>
            once(`${move.id} ${description}`, [`   ${move.label}: ${description}`]),
          ),
        ),
        ...(step.endedAt === null || step.state === 'failed'
          ? []
          : once(`${step.id} ended`, [`   ${step.evidence || 'Not needed.'}`])),
      ]);
}
