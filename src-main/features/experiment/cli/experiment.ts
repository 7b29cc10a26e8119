import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { Command } from 'commander';
import type { VerdictWord } from '#broker/experiment/model/experiment-verdict.ts';
import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmExperiment } from '#cli/confirm-stop.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, withLab, withOwnedWork, type Lab } from '#cli/lab.ts';
import { readTextFile } from '#cli/text-file.ts';
import { recordingError } from '#features/recording/model/errors.ts';
import { EXPERIMENT_FILE } from '../model/file-limit.ts';
import { warningsOf } from '../service/file/parse-experiment.ts';
import { experimentLines, runLines, stepLine, verdictLines } from './format.ts';

interface RunOptions {
  seed?: number;
  confirm?: string;
}

export function experimentCommand(experiment: Command, cli: () => Cli): void {
  experiment
    .command('list')
    .description('list the experiments and earlier runs')
    .action(() =>
      withLab(cli(), async (lab) => {
        const [experiments, runs] = [
          await valueOf(lab, 'experiment.files', null),
          await valueOf(lab, 'experiment.runs', null),
        ];
        cli().out.answer({ experiments, runs }, (style) => experimentLines(experiments, runs, style));
      }),
    );

  experiment
    .command('run <file>')
    .description('run an experiment from the list or from a YAML file; the exit code is the verdict')
    .option('--seed <n>', 'change the times at which the faults start', integer(0, 0xffff_ffff))
    .option(
      '--confirm <name>',
      'repeat the name of the experiment, if it deletes stored data; or write stop, if it can empty a stream in memory',
    )
    .action((file: string, options: RunOptions) => withOwnedWork(cli(), (lab) => run(lab, cli(), file, options)));

  experiment
    .command('verify <report>')
    .description('check the JSON report of a run again; needs no lab')
    .action(async (path: string) => {
      const { verifyReport } = await import('#broker/experiment/index.ts');
      const { report, verdict, isSame } = verifyReport(readTextFile(path), basename(path));
      cli().out.answer({ runId: report.run.runId, name: report.run.name, isSame, verdict }, (style) => [
        `${report.run.name}, run ${report.run.number}.`,
        ...verdictLines(verdict, style),
        '',
        isSame
          ? 'The report has the same verdict.'
          : style.bad(
              report.verdict.word === verdict.word
                ? 'The report has the same verdict, but other results of single checks.'
                : `The report has another verdict: ${report.verdict.word}.`,
            ),
      ]);
      process.exitCode = CODES[verdict.word];
    });
}

const CODES: Record<VerdictWord, number> = {
  pass: EXIT.ok,
  fail: EXIT.fail,
  invalid: EXIT.invalid,
  inconclusive: EXIT.inconclusive,
};

async function run(lab: Lab, cli: Cli, file: string, options: RunOptions): Promise<void> {
  const text = await experimentText(lab, file);
  for (const warning of warningsOf(text)) cli.out.remark(warning);
  await lab.host.call('experiment.checkStart', { text, ...options });
  await confirmExperiment(lab, cli, { text, ...options }, []);
  const interrupted = cli.interrupt.requested();
  const { runId } = await lab.host.call('experiment.start', { text, ...options });
  const over = follow(lab, cli, runId);
  const stop = interrupted.then(() => lab.host.call('experiment.stop', null)).catch(() => undefined);
  const ended = await Promise.race([over, lab.lost]);
  void stop;
  cli.out.answer(ended, (style) => runLines(ended, style));
  process.exitCode = ended.verdict === null ? EXIT.refused : CODES[ended.verdict.word];
}

/** Follows a running experiment, and prints each step as it ends. Resolves with the experiment's final state. */
function follow(lab: Lab, cli: Cli, runId: string): Promise<ExperimentRun> {
  let reported = 0;
  return new Promise((resolve) => {
    const stop = lab.host.watch('experiment.status', null, (status) => {
      if (status.at !== 'run' || status.run.runId !== runId) return;
      const { run: now } = status;
      if (reported === 0 && !cli.out.isJson && now.lengthMs > 0) {
        reported = 1;
        cli.out.lines([`${cli.out.style.strong(now.name)}, run ${now.number}, seed ${now.seed}.`, now.hypothesis, '']);
      }
      for (; reported > 0 && reported <= now.steps.length; reported += 1) {
        const step = now.steps[reported - 1];
        if (!step || step.state === 'waiting' || step.state === 'running') break;
        if (!cli.out.isJson) cli.out.lines(stepLine(step, cli.out.style));
      }
      if (now.at !== 'ended') return;
      stop();
      resolve(now);
    });
  });
}

/**
 * Returns the text of an experiment, given the path of its file or its name in the list of experiments.
 *
 * @throws JetlabError `experiment-unknown`
 */
async function experimentText(lab: Lab, file: string): Promise<string> {
  if (existsSync(file)) return readTextFile(file, EXPERIMENT_FILE);
  const entries = await valueOf(lab, 'experiment.files', null);
  const wanted = file.endsWith('.yaml') ? file : `${file}.yaml`;
  // Take the last match, so that the user's copy of a built-in experiment wins over the original, which is listed
  // first.
  const entry = entries.findLast((entry) => entry.file === wanted);
  if (!entry) throw recordingError('experiment-unknown', { what: `experiment ${file}` });
  return (await lab.host.call('experiment.read', { file: entry.file, from: entry.from })).text;
}
