import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import {
  JoinedShape,
  LabSize,
  NAMED_SHAPES,
  formatShape,
  type PlainShape,
} from '#broker/cluster/lab/model/lab-shape.ts';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, restarting } from '#cli/confirm-stop.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { readTextFile } from '#cli/text-file.ts';
import { describeResized } from '../model/resized.ts';

const HELP = `
regions   two regions of three nodes, joined by gateways: one JetStream
edge      a centre of three nodes, and an edge with a server and a JetStream of its own

A file describes other shapes, for example:

  regions: [{ name: east, nodes: 3 }, { name: west, nodes: 1 }]
  edges: [shop, truck]`;

export function resizeCommand(command: Command, cli: () => Cli): void {
  explainArguments(command, '1, 3 or 5 nodes, regions, edge, or a YAML file')
    .addHelpText('after', HELP)
    .option(...CONFIRM_STOP)
    .action(async (wanted: string, { confirm }: { confirm?: string }) => {
      const size = await readShape(wanted);
      return withLab(cli(), async (lab) => {
        const { ports: before } = await valueOf(lab, 'lab.snapshot', null);
        const done = await restarting(cli(), confirm, (acceptsLoss) =>
          lab.host.call('lab.resize', { size, acceptsLoss }),
        );
        const { ports } = await valueOf(lab, 'lab.snapshot', null);
        cli().out.answer(done, () => [
          `The lab has ${formatShape(size)} now.`,
          ...(ports.base === before.base
            ? []
            : [`Applications connect to other ports now, from ${ports.base} on. See jetlab connect.`]),
          ...describeResized(done),
        ]);
      });
    });
}

/**
 * Parses the argument of `resize` into a shape: a number of nodes, `regions`, `edge`, or the path of a YAML file.
 *
 * @throws JetlabError `bad-input`, which lists the problems of a file with their line numbers
 */
async function readShape(wanted: string): Promise<PlainShape> {
  const size = LabSize.safeParse(Number(wanted));
  if (size.success) return size.data;
  if (wanted === 'regions' || wanted === 'edge') return NAMED_SHAPES[wanted];
  const refuse = (issues: string[]): never => {
    throw commandError('bad-input', { name: 'resize', issues });
  };
  if (!/[./]/.test(wanted))
    return refuse(['a lab has 1, 3 or 5 nodes, regions or an edge; or write the path of a YAML file']);
  const { readYamlFile } = await import('#platform/workspace/files/yaml/read-yaml-file.ts');
  const { file, problems } = readYamlFile(readTextFile(wanted, SMALL_FILE), JoinedShape, () => []);
  return (
    file ?? refuse(problems.map(({ line, field, text }) => `line ${line}${field === '' ? '' : `, ${field}`}: ${text}`))
  );
}
