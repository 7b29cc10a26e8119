import { statSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { assistantGuard } from '#cli/assistant-guard.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { withOwnedWork, type Lab } from '#cli/lab.ts';
import { isBelow } from '#platform/workspace/files/folder-guard.ts';
import { projectError } from '../model/errors.ts';
import type { FileWarning } from '../model/request/junit.ts';
import type { RequestOutcome } from '../model/request/outcome.ts';
import type { RequestFile, Variables } from '../model/request/request-file.ts';
import { withTyped } from '../model/request/typed-variables.ts';
import { isOfKind } from '../service/file-kind.ts';
import { filesOfKind, requestFilesAt, type FilesOfKind } from '../service/files-of-kind.ts';
import { parseMock } from '../service/mock/parse-mock.ts';
import { projectGuard } from '../service/outside/allowed-files.ts';
import { OutsideValues } from '../service/outside/outside-values.ts';
import { environmentOf, isFieldOf, folderOf } from '../service/project-folders.ts';
import { readTextIf } from '../service/read-file.ts';
import { readProject, type Project } from '../service/read-project.ts';
import { parseRequest, parseRequests } from '../service/request/parse-request.ts';
import { nameIn, versionOf } from '../service/request/request-files.ts';
import { RequestHistory } from '../service/request/request-history.ts';
import { KeptValues, unusedVariables, withHiddenKept } from '../service/request/request-variables.ts';
import { runRequest, type RunOptions } from '../service/request/run-request.ts';
import { NO_SECRETS, Secrets } from '../service/request/secrets.ts';
import { checkSchemas } from '../service/schema/check-schemas.ts';
import { connectionOf } from './connection-of.ts';
import { duringExperiment } from './during.ts';
import { checkLines, describeExperiment, describeHits, duringLines, outcomeLines, totalLine } from './format.ts';
import { readProjectForUser } from './read-outside.ts';
import { RunReport } from './run-report.ts';

interface Flags {
  env?: string;
  /** The values of `--var` as they are typed. */
  var: Record<string, string>;
  junit?: string;
  during?: string;
  confirm?: string;
  /** The global option `--context`, if it was typed. */
  context?: string;
}

interface NamedRequest {
  path: string;
  version: string;
  file: RequestFile;
}

type Warn = (warning: FileWarning) => void;

export function requestCommand(request: Command, cli: () => Cli): void {
  request
    .command('run [paths...]')
    .description('send requests and check what they expect; without PATHS, all of the project')
    .option('--env <name>', 'an environment of jetlab.yaml: its servers and variables')
    .option('--var <name=value>', 'a variable for the fields; can be repeated', appended)
    .option('--junit <file>', 'also write the results for a build server')
    .option('--during <experiment>', 'repeat the requests while this experiment runs: one of the catalogue, or a file')
    .option('--confirm <name>', 'repeat the name in the file of --during, if it deletes stored data')
    .action(async (paths: string[], _: Flags, command: Command) => {
      const typed = command.optsWithGlobals<Omit<Flags, 'var'> & { var?: string[] }>();
      const { out } = cli();
      const report = new RunReport(typed.junit);
      // Parse these only now, so that a wrong one does not leave the report of an earlier run.
      const options = { ...typed, var: variablesOf(typed.var ?? [], command) };
      const outcomes = await run(paths, options, cli(), report).catch((error: unknown) => {
        report.end(toErrorData(error, 'request run').message);
        throw error;
      });
      report.end();
      if (!out.isJson) out.lines(totalLine(outcomes, out.style));
      if (report.isInterrupted) process.exitCode = EXIT.interrupted;
      else if (outcomes.some(({ outcome }) => !outcome.isMet)) process.exitCode = EXIT.refused;
    });

  request
    .command('check [paths...]')
    .description(
      'check request files, and name secrets in them; without PATHS, also jetlab.yaml and the mocks; needs no lab',
    )
    .action((paths: string[]) => {
      const { out } = cli();
      const known = readProjectForUser(cli());
      const mocks = new Map(paths.map((path) => [path, mocksAt(path)]));
      const others =
        paths.length === 0 && known !== null
          ? othersOf(known, cli())
          : [...mocks.values()].flat().map(({ path, text }) => ({ path, read: parseMock(text) }));
      const found = pathsOr(paths, known)
        .filter((path) => !mocks.get(path)?.length)
        // Allow the project's folder of requests to be empty, because a project may have mocks and no requests.
        .map((path) => requestFilesAt(path, { mayBeEmpty: paths.length === 0 }));
      // Passes each request's folder, so that its `bodyFile` is checked too.
      const requests = requestsIn(found, ({ text }) => out.remark(text)).map(({ path, text }) => ({
        path,
        read: parseRequest(text, dirname(path)),
      }));
      const checked = [...requests, ...others].map(({ path, read }) => ({
        file: path,
        problems: read.problems,
        remarks: read.file === null ? [] : (read.remarks ?? []),
      }));
      out.answer(checked, (style) => checkLines(checked, style));
      if (checked.some(({ problems }) => problems.length > 0)) process.exitCode = EXIT.refused;
    });
}

/** Sends the requests, and prints and reports the result of each. */
async function run(paths: readonly string[], options: Flags, cli: Cli, report: RunReport): Promise<Outcomes> {
  const { out, context, workspaceDir, project } = cli;
  const warn: Warn = (warning) => {
    report.note(warning);
    out.remark(warning.text);
  };
  // When an assistant runs the command, it may not read secrets, environment variables or files outside the project.
  const isAssistant = process.env['JETLAB_ACTOR'] === 'assistant';
  const known = isAssistant ? (project === null ? null : readProject(project)) : readProjectForUser(cli);
  for (const name of known?.unknownSections ?? [])
    warn({ file: '', text: `Jetlab does not know the field ${name} of jetlab.yaml, and does not use it.` });
  for (const { field, line, column, text } of known?.remarks ?? [])
    if (field.startsWith('schemas.') || isFieldOf(options.env, field))
      warn({ file: '', text: `jetlab.yaml:${line}:${column}  ${text}.` });
  const environment = environmentOf(known, options.env);
  if (isAssistant && environment?.context !== undefined)
    throw commandError('not-allowed', {
      reason: `the environment ${options.env} sends to the connection ${environment.context}, and an assistant runs requests only in the lab`,
      wayOut: 'Ask the user to run them.',
    });
  const wanted = pathsOr(paths, known);
  if (isAssistant) for (const path of wanted) assistantGuard(cli).require(resolve(path));
  const found = wanted.map((path) => requestFilesAt(path));
  // An experiment takes minutes, so it does not start for a run that has already failed.
  const parsed = parseRequests(requestsIn(found, warn), options.during === undefined ? 'one' : 'all');
  // Scripts tell a faulty file from a failed expectation by this error.
  if (parsed.error && out.isJson) out.error(parsed.error, 'request run');
  const valid = withHiddenKept(parsed.valid, { ...environment?.variables, ...options.var });
  const requests = valid.map(({ path, text, file, remarks }): NamedRequest => {
    for (const remark of remarks)
      warn({ file: path, text: `${path}:${remark.line}:${remark.column}  ${remark.text}.` });
    return { path, version: versionOf(text), file };
  });
  const targetCli = { ...cli, context: connectionOf(options, environment?.context, context, warn) };
  const sends = {
    variablesFor: (file: RequestFile) => withTyped(file.variables, environment?.variables ?? {}, options.var),
    secrets: isAssistant ? NO_SECRETS : new Secrets(workspaceDir),
    environment: options.env,
    outsideValues: targetCli.context === null ? new OutsideValues(workspaceDir) : undefined,
  };
  const files = requests.map(({ file }) => ({
    ...file,
    variables: { ...file.variables, ...sends.variablesFor(file) },
  }));
  for (const name of unusedVariables(files, options.var))
    warn({ file: '', text: `No request uses the variable ${name}${isAssistant ? '' : ' of --var'}.` });
  const save = (outcomes: Outcomes): void => {
    if (targetCli.context === null) remember(workspaceDir, requests, outcomes, options.var);
  };
  return withOwnedWork(targetCli, async (lab) => {
    const print = (sent: Outcomes[number]) => {
      // Save each result at once, because the run can be killed.
      report.add(sent);
      save([sent]);
      out.item(sent, (style) => outcomeLines(sent, style));
    };
    for (const unsent of parsed.unsent) print(unsent);
    if (options.during === undefined) return [...parsed.unsent, ...(await sendAll(lab, requests, sends, print))];
    const all: Outcomes = [];
    const round = async (isByLink: boolean) => {
      const sent = await sendAll(lab, requests, { ...sends, skipsLookup: true, isByLink }, (one) => report.add(one));
      all.push(...sent);
      return sent.map(({ outcome }) => outcome);
    };
    const end = await duringExperiment(
      lab,
      cli,
      { experiment: options.during, confirm: options.confirm, warn: (text) => warn({ file: '', text }) },
      files,
      round,
    ).finally(() => save(all));
    report.isInterrupted = end.isInterrupted;
    for (const text of describeExperiment(end)) report.note({ file: '', text });
    for (const { text } of describeHits(end)) report.note({ file: '', text });
    const { name: experiment, verdict, faults, streams, consumers, clientLink, longestRoundMs } = end;
    out.answer(
      { experiment, verdict, faults, streams, consumers, clientLink, longestRoundMs, requests: all },
      (style) => duringLines(end, all, style),
    );
    return all;
  }).catch((error: unknown) => {
    throw namingEnvironment(error, options.env, environment?.context);
  });
}

/**
 * Returns the given files and folders, or, if there are none, the project's folder of requests. Does not fall back to
 * the workspace's requests, because a run in the wrong folder would then send those and pass.
 *
 * @throws JetlabError `project-missing`
 */
function pathsOr(paths: readonly string[], project: Project | null): readonly string[] {
  if (paths.length > 0) return paths;
  if (project === null) throw projectError('project-missing', { folder: process.cwd() });
  return [relative(process.cwd(), project.requests) || '.'];
}

/** Returns the mock at a path, or the mocks of a folder that has no requests. */
function mocksAt(path: string): FilesOfKind['texts'] {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory()) return filesOfKind('request', path).texts.length > 0 ? [] : filesOfKind('mock', path).texts;
  const text = stats?.isFile()
    ? readTextIf(path, (head) => isOfKind('mock', head) && !isOfKind('request', head))
    : null;
  return text === null ? [] : [{ path, text }];
}

/** Returns the request files that were found, and warns of each file that was skipped. */
function requestsIn(found: readonly FilesOfKind[], warn: Warn): FilesOfKind['texts'] {
  for (const path of found.flatMap(({ others }) => others))
    warn({ file: path, text: `${path} is not sent: it lacks the line jetlab: request.` });
  for (const { path, why } of found.flatMap(({ unread }) => unread))
    warn({ file: path, text: `${path} is not sent: ${why}.` });
  return found.flatMap(({ texts }) => texts);
}

/** Checks the project's files other than requests: jetlab.yaml, its schemas and the mocks. Names each skipped file. */
function othersOf(project: Project, { out, workspaceDir }: Cli) {
  const { file, folder, mocks } = project;
  const ofSchemas = checkSchemas(project, projectGuard(workspaceDir, folder));
  const here = (path: string): string => relative(process.cwd(), path);
  const { texts, others, unread } = filesOfKind('mock', mocks);
  for (const path of others) out.remark(`${here(path)} is not checked: it lacks the line jetlab: mock.`);
  for (const { path, why } of unread) out.remark(`${here(path)} is not checked: ${why}.`);
  return [
    {
      path: here(file),
      read: { file: project, problems: ofSchemas.problems, remarks: [...project.remarks, ...ofSchemas.remarks] },
    },
    ...texts.map(({ path, text }) => ({ path: here(path), read: parseMock(text) })),
  ];
}

/**
 * Turns `connection-unknown` into an error that names the environment. An environment refers to a connection by the
 * name that the project's author chose, and this computer often has no connection of that name.
 */
function namingEnvironment(error: unknown, name: string | undefined, context: string | undefined): unknown {
  const isMissing = isJetlabError(error, 'connection-unknown') && name !== undefined && context !== undefined;
  return isMissing ? projectError('environment-without-connection', { name, context }, { cause: error }) : error;
}

/** Saves the results of the project's requests to the request history, which the window shows. */
function remember(workspace: string, requests: readonly NamedRequest[], outcomes: Outcomes, typed: Flags['var']): void {
  const [folder, history] = [folderOf(workspace, 'requests'), new RequestHistory(workspace)];
  for (const [file, request] of new Map(requests.map((named) => [named.path, named]))) {
    if (!outcomes.some((outcome) => outcome.file === file)) continue;
    const path = nameIn(folder, resolve(file));
    const unused = unusedVariables([request.file], typed);
    const typedVariables = Object.keys(typed).filter((name) => !unused.includes(name));
    const sent = { version: request.version, ...(typedVariables.length > 0 && { typedVariables }) };
    const runs = outcomes.flatMap((outcome) => (outcome.file === file ? [{ ...outcome.outcome, ...sent }] : []));
    // If a request was sent many times and some runs failed, save only the failed runs, because the user is most likely
    // to need those.
    const failed = runs.filter(({ isMet }) => !isMet);
    if (isBelow(folder, resolve(file))) history.add(path, (failed.length > 0 ? failed : runs).toReversed());
  }
}

interface SendOptions extends Pick<
  RunOptions,
  'skipsLookup' | 'isByLink' | 'secrets' | 'environment' | 'outsideValues'
> {
  variablesFor(file: RequestFile): Variables;
}

type Outcomes = { file: string; outcome: RequestOutcome }[];

async function sendAll(
  lab: Lab,
  requests: readonly NamedRequest[],
  { variablesFor, ...options }: SendOptions,
  describe: (outcome: Outcomes[number]) => void,
): Promise<Outcomes> {
  const outcomes: Outcomes = [];
  const kept = new KeptValues();
  for (const { path, file } of requests) {
    const outcome = await Promise.race([
      runRequest(file, {
        ...options,
        variables: variablesFor(file),
        kept,
        host: lab.host,
        name: basename(path).replace(/\.ya?ml$/i, ''),
        folder: dirname(path),
      }),
      lab.lost,
    ]);
    outcomes.push({ file: path, outcome });
    describe({ file: path, outcome });
  }
  return outcomes;
}

const appended = (text: string, all: string[] | undefined): string[] => [...(all ?? []), text];

/** Parses each `--var total=12`. A wrong one ends the command with a usage error. */
function variablesOf(texts: readonly string[], command: Command): Flags['var'] {
  const pairs = texts.map((text) => {
    const [, name, value = ''] = /^([A-Za-z][\w-]*)=(.*)$/s.exec(text) ?? [];
    return [
      name ?? command.error("error: option '--var <name=value>' is invalid. Write a name and a value: customer=42."),
      value,
    ] as const;
  });
  return Object.fromEntries(pairs);
}
