import { resolve } from 'node:path';
import type { Command } from 'commander';
import { timeOf } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { OutputFile } from '#cli/output-file.ts';
import { contract } from '#features/contracts.ts';
import { groupId } from '#features/target/cli/group-id.ts';
import { electionDiagram } from '../model/diagram.ts';
import { electionError } from '../model/errors.ts';
import type { Election } from '../model/observed.ts';
import { electionSteps } from '../model/steps.ts';
import { electionLines, labelOf } from './format.ts';

interface ElectionOptions {
  at?: number;
  picture?: string;
}

const PICTURE = { name: 'a picture of an election', own: /^<svg [^]*>Heard in a running cluster, / };

export function electionCommand(command: Command, cli: () => Cli): void {
  command
    .option('--at <time>', 'the last election before this time, from the recordings: 14:30, 2h', timeOf)
    .option('--picture <file>', 'also write it as a picture for a slide (SVG)')
    .action((group: string | undefined, options: ElectionOptions) => {
      const diagramPath = options.picture === undefined ? null : resolve(options.picture);
      const picture = OutputFile.optional(diagramPath ?? undefined, PICTURE);
      return withLab(cli(), async (lab) => {
        const observed = await electionsAt(lab, options.at);
        const found = group === undefined ? newest(observed) : observed.find((item) => item.group === groupId(group));
        if (!found) throw electionError('election-unheard', { group: group ?? null });
        picture?.write(electionDiagram(found, labelOf(found.group)));
        const steps = electionSteps(found);
        const answer = { ...found, steps: steps.map(({ message: _, ...step }) => step), picture: diagramPath };
        cli().out.answer(answer, (style) => [
          ...electionLines(found, steps, style),
          ...(diagramPath === null ? [] : ['', `Wrote ${diagramPath}.`]),
        ]);
      });
    });
}

async function electionsAt(lab: Lab, time: number | undefined): Promise<Election[]> {
  if (time === undefined) return valueOf(lab, 'election.last', null);
  const { values } = await lab.host.call('recording.at', { recording: null, time });
  // Older recordings have no elections, so default to an empty list.
  return contract['election.last'].value.safeParse(values['election.last']).data ?? [];
}

function newest(elections: readonly Election[]): Election | undefined {
  const begunAt = ({ messages }: Election) => messages[0]?.at ?? 0;
  return elections.toSorted((a, b) => begunAt(b) - begunAt(a))[0];
}
