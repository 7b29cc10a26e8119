import { join } from 'node:path';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { TrialReport } from '../../model/report.ts';

const FOLDER = join(import.meta.dirname, '../../../../../docs/examples/programs');

/** A lab with the streams of the example programs. */
export async function programsLab(): Promise<CliLab> {
  const lab = await CliLab.up('--ephemeral');
  await lab.json('design', 'apply', join(FOLDER, 'design.yaml'));
  return lab;
}

export function commandOf(file: string): [string, string] {
  return [file.endsWith('.py') ? 'python3' : process.execPath, join(FOLDER, file)];
}

/** Runs `jetlab try --json`, and returns the report with the exit code. */
export async function tryProgram(lab: CliLab, ...args: string[]): Promise<TrialReport & { code: number | null }> {
  const { code, out, err } = await lab.run('try', '--json', ...args);
  if (out === '') throw new Error(`jetlab try ended with ${code}: ${err}`);
  return { ...(JSON.parse(out) as TrialReport), code };
}

/** Lists each mistake that fails its situation, in the form "ack-lost: retry-without-id". */
export function accusations({ situations }: TrialReport): string[] {
  return situations.flatMap(({ id, mistakes }) =>
    mistakes.flatMap(({ kind, isAllowed }) => (isAllowed ? [] : `${id}: ${kind}`)),
  );
}
