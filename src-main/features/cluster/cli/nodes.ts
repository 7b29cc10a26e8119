import type { Command } from 'commander';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { NODE_OPERATIONS } from '#broker/cluster/lab/model/node-operations.ts';
import type { WipePreview } from '#broker/cluster/lab/model/node.ts';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { describeState } from './format-node.ts';
import { NODE_HELP, nodeOf } from './node-of.ts';

/** These actions are faults: what they do to streams in memory is what a real server would do. */
const ENDS_PROCESS = new Set(['kill', 'stop', 'restart', 'lame-duck']);

/** Defines a command that acts on one node, such as `jetlab kill n1`. The command's name selects the action. */
export function nodeCommand(command: Command, cli: () => Cli): void {
  const operation = command.name() as Exclude<keyof typeof NODE_OPERATIONS, 'wipe'>;
  explainArguments(command, NODE_HELP).action((word: string) =>
    withLab(cli(), async (lab) => {
      const node = await nodeOf(lab, word);
      const loss = ENDS_PROCESS.has(operation) ? await lab.host.call('lab.memoryLoss', { stops: { node } }) : null;
      await lab.host.call(NODE_OPERATIONS[operation].kind, { node });
      if (loss !== null) cli().out.remark(`The end of ${node} ${loss}.`);
      await printState(lab, cli(), operation, node);
    }),
  );
}

export function wipeCommand(command: Command, cli: () => Cli): void {
  explainArguments(command, NODE_HELP)
    .requiredOption('--confirm <node>', 'repeat the name of the node to confirm')
    .action((word: string, options: { confirm: string }) =>
      withLab(cli(), async (lab) => {
        const node = await nodeOf(lab, word);
        const wiped = await lab.host.call('node.wipe', { node, confirm: options.confirm });
        cli().out.answer(wiped, (style) => wipeLines(wiped, style));
      }),
    );
}

async function printState(lab: Lab, cli: Cli, verb: string, node: string): Promise<void> {
  const { nodes } = await valueOf(lab, 'lab.snapshot', null);
  const now = nodes.find(({ name }) => name === node) ?? null;
  cli.out.answer({ action: verb, node: now }, (style) => {
    return `${node} is ${now ? describeState(now.state, style) : 'gone'} now.`;
  });
}

export function wipeLines(wiped: WipePreview, style: Style): string[] {
  const lines = [`Wiped ${wiped.node}: deleted ${formatBytes(wiped.bytes)} in ${formatCountOf(wiped.files, 'file')}.`];
  for (const { name, messages, keptBy } of wiped.streams) {
    // Say "at the last poll", because the message count can date from a few seconds before the node stopped.
    const held =
      messages === null
        ? name
        : `${name} (${formatCount(messages)} ${messages === 1 ? 'message' : 'messages'} at the last poll)`;
    lines.push(
      keptBy.length > 0
        ? `${held} is still on ${keptBy.join(', ')}.`
        : style.bad(`${held} was only on ${wiped.node} and is lost.`),
    );
  }
  return lines;
}
