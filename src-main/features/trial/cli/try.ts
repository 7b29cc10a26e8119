import { InvalidArgumentError, Option, type Command } from 'commander';
import { z } from 'zod';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { DEFAULT_PATIENCE_MS } from '#broker/observe/verdict/model/evidence.ts';
import { SITUATION_IDS, SITUATIONS, type Situation } from '#broker/observe/verdict/model/situations.ts';
import { millis } from '#cli/arguments.ts';
import { cancelAtEndOfInput } from '#cli/cancel-pipe.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, confirmFaults } from '#cli/confirm-stop.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { PLAIN } from '#cli/format/style.ts';
import { facts } from '#cli/format/table.ts';
import { valueOf, withLab, withOwnedWork, type Lab } from '#cli/lab.ts';
import { JUNIT_REPORT, OutputFile, pageKind } from '#cli/output-file.ts';
import { Output } from '#cli/output.ts';
import { readTextFile } from '#cli/text-file.ts';
import { Allowed, TrySettings } from '#features/program/model/try-settings.ts';
import { targetError } from '#features/target/model/errors.ts';
import { readYamlFile } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { trialJunit } from '../model/format-report.ts';
import { STOPS_NODE, stopsNodes } from '../model/node-stops.ts';
import { harmsOf, USUALLY_ALLOWED } from '../model/report.ts';
import type { TrialPlan } from '../service/run/plan.ts';
import { runTrial } from '../service/run/run-trial.ts';
import { reportLines } from './format.ts';
import { programOfProject } from './program-of-project.ts';
import { Progress } from './progress.ts';
import { trialPage } from './report-page.ts';

interface TryOptions extends Omit<TrySettings, 'situations' | 'drive' | 'check'> {
  drive?: string | false;
  check?: string | false;
  client?: string;
  all?: boolean;
  only?: TrySettings['situations'];
  patience?: number;
  showOutput?: boolean;
  junit?: string;
  report?: string;
  confirm?: string;
}

const isShort = (id: keyof typeof SITUATIONS) => (SITUATIONS[id] as Situation).isShort === true;

const HELP = `
The command after -- is started with NATS_URL set to the lab. The name of a program in jetlab.yaml stands for its
command. With --client, Jetlab takes a program that is running.

Situations (* the short set):
${facts(SITUATION_IDS.map((id) => [`  ${id}${isShort(id) ? ' *' : ''}`, SITUATIONS[id].title])).join('\n')}

Exit codes: 0 passed, 10 failed, 12 a check could not be made, 1 the program did not start.`;

const CODES = { pass: EXIT.ok, fail: EXIT.fail, inconclusive: EXIT.inconclusive };

export function tryCommand(command: Command, cli: () => Cli): void {
  command
    .option('--client <name>', 'a program that is connected already, by its name in `jetlab programs`')
    .addOption(new Option('--all', 'play every situation, not only the short set').conflicts('only'))
    .option('--only <situations>', 'play these situations, separated by commas', listOf(SITUATION_IDS))
    .option(
      '--allow <harms>',
      `what does not fail: ${Allowed.options.join(', ')}, or none (default: out-of-order)`,
      listOf(Allowed.options, 'none'),
    )
    .option(
      '--feed <subject>',
      'where Jetlab sends messages for a worker (default: where its consumer reads, if nothing comes)',
    )
    .option(
      '--payload <text>',
      'their payload, with fields such as {{n}} (default: from the schema, or a stored message)',
    )
    .option('--drive <command>', 'a shell command that makes work for the program; run again and again')
    .option('--no-drive', 'ignore the drive of jetlab.yaml')
    .option('--check <command>', 'a shell command that checks the work after each situation; it reads the inputs')
    .option('--no-check', 'ignore the check of jetlab.yaml')
    .option('--patience <time>', 'how long the program may take to send a message again (default: 8s)', millis)
    .option('--show-output', 'pass on what the program prints')
    .option('--junit <file>', 'also write the results for a build server')
    .option('--report <file>', 'also write them as one HTML page')
    .option(...CONFIRM_STOP)
    .addHelpText('after', HELP)
    .action(async (words: string[], options: TryOptions) => {
      if ((words.length === 0) === (options.client === undefined)) {
        const code = words.length === 0 ? 'commander.missingArgument' : 'commander.conflictingOption';
        command.error('error: write the command of the program after --, or its name with --client', { code });
      }
      const junit = OutputFile.optional(options.junit, JUNIT_REPORT);
      const page = OutputFile.optional(options.report, pageKind('a report of jetlab try', 'Trial of '));
      cancelAtEndOfInput(cli().interrupt);
      const plan = planOf(words, options, cli());
      const progress = new Progress(cli().out, plan.situations.length);
      const report = await inLab(cli(), plan.command !== null, async (lab, wasRunning) => {
        if (wasRunning && stopsNodes(plan.situations)) await confirmFaults(lab, cli(), STOPS_NODE, options.confirm);
        const stop = new AbortController();
        void cli()
          .interrupt.requested()
          .then(() => stop.abort());
        void lab.lost.catch((error: unknown) => stop.abort(error));
        const command = (await programOfProject(lab, cli(), plan.command)) ?? plan.command;
        return runTrial(
          { ...lab, read: (name, params) => valueOf(lab, name, params) },
          { ...plan, command },
          { signal: stop.signal, progress },
        ).finally(() => progress.end());
      });
      if (report === null) return void (process.exitCode = EXIT.interrupted);
      cli().out.answer(report, (style) => reportLines(report, style, plan));
      process.exitCode = CODES[report.outcome];
      junit?.write(trialJunit(report));
      page?.write(trialPage(report, plan));
    });
}

function planOf(words: string[], options: TryOptions, { project, actor, site: { workspace } }: Cli): TrialPlan {
  const settings = settingsOf(project);
  // If an assistant runs the command, refuse a `try.feed` subject from jetlab.yaml that could be reserved (it begins
  // with `$` or a template field), because the user has not seen that subject.
  if (actor === 'assistant' && options.feed === undefined && /^\s*(?:\$|\{\{)/.test(settings.feed ?? ''))
    throw commandError('not-allowed', {
      reason: `try.feed of jetlab.yaml is ${settings.feed}, which can be a subject of the servers themselves`,
      wayOut: 'Give a feed that begins with a fixed word without $.',
    });
  const showsOutput = options.showOutput === true;
  const lineOf = (name: 'drive' | 'check') => {
    // Ignore the shell commands of jetlab.yaml if an AI assistant runs the trial. The assistant must pass such commands
    // as options, so that the user is asked to approve them.
    const line = options[name] ?? (actor === 'assistant' ? undefined : settings[name]);
    return line ? ({ words: [line], showsOutput, isShellLine: true } as const) : null;
  };
  const wanted = options.all ? SITUATION_IDS : (options.only ?? settings.situations ?? SITUATION_IDS.filter(isShort));
  return {
    command: words.length === 0 ? null : { words, showsOutput },
    client: options.client ?? null,
    // `steady` always runs, because the program's behaviour without a fault decides which other situations can be run.
    situations: SITUATION_IDS.filter((id) => id === 'steady' || wanted.includes(id)),
    allowed: harmsOf(options.allow ?? settings.allow ?? USUALLY_ALLOWED),
    feed: options.feed ?? settings.feed ?? null,
    payload: options.payload ?? settings.payload ?? null,
    mayFeedKeys: actor !== 'assistant',
    drive: lineOf('drive'),
    check: lineOf('check'),
    patienceMs: options.patience ?? DEFAULT_PATIENCE_MS,
    again: Object.entries({
      workspace,
      feed: options.feed,
      payload: options.payload,
      drive: options.drive,
      check: options.check,
      patience: options.patience && `${options.patience}ms`,
    }).flatMap(([name, value]) => (value ? [`--${name}`, value] : [])),
  };
}

/** @throws JetlabError `project-file-invalid` */
function settingsOf(project: string | null): TrySettings {
  if (project === null) return {};
  const { file, problems } = readYamlFile(readTextFile(project), z.object({ try: TrySettings.default({}) }), () => []);
  if (file === null) throw fileError('project-file-invalid', { file: project, problems });
  return file.try;
}

/** Runs `work` in the running lab. If no lab is running and `mayStart` is set, starts one for the trial. */
async function inLab<T>(cli: Cli, mayStart: boolean, work: (lab: Lab, wasRunning: boolean) => Promise<T>): Promise<T> {
  if (cli.context !== null)
    throw targetError('lab-only', { what: 'links on which Jetlab can watch and trip a program' });
  const isRunning = await withLab(cli, async () => true).catch((error: unknown) => {
    if (mayStart && isJetlabError(error, 'lab-not-running')) return false;
    throw error;
  });
  if (isRunning) return withOwnedWork(cli, (lab) => work(lab, true));
  cli.out.remark('No lab is running. Jetlab starts one for this trial.');
  const sink = { write: () => undefined };
  const out = new Output({
    stdout: sink,
    stderr: process.stderr,
    style: PLAIN,
    errorStyle: PLAIN,
    json: true,
    verbose: false,
    site: cli.site,
  });
  const [{ upDetached }, { shutDown }] = await Promise.all([
    import('#features/cluster/cli/up/detach.ts'),
    import('#features/cluster/cli/down.ts'),
  ]);
  await upDetached({ ...cli, out }, {});
  try {
    return await withOwnedWork(cli, (lab) => work(lab, false));
  } finally {
    await shutDown(cli);
  }
}

/**
 * Returns a parser for a comma-separated list of known words.
 *
 * @param empty the word for a list without entries
 */
function listOf<T extends string>(known: readonly T[], empty?: string): (text: string) => T[] {
  return (text) =>
    text.split(',').flatMap((given) => {
      const word = given.trim().toLowerCase();
      const found = known.find((item) => item === word);
      if (found !== undefined || word === empty) return found ?? [];
      throw new InvalidArgumentError(`There is no "${given}". Write some of: ${known.join(', ')}.`);
    });
}
