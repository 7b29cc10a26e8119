import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { waitFor, withLab, withOwnedWork, type Lab } from '#cli/lab.ts';
import { shownCommand } from '#features/codegen/model/shown-command.ts';
import { targetError } from '#features/target/model/errors.ts';
import { findTraces } from '#features/trace/cli/read-traces.ts';
import { workspaceDir } from '#platform/workspace/paths.ts';
import { defaultWorkspaceOf } from '#platform/workspace/project-folder.ts';
import { CASE_EXTENSION, MAX_TRACES, notableTraces, type CaseArrival, type CaseContents } from '../model/case.ts';
import { projectError } from '../model/errors.ts';
import { readCase } from '../service/case/case-file.ts';
import { unpackCase } from '../service/case/unpack-case.ts';
import { startWebHost } from '../service/other-host.ts';

/**
 * How long to wait for the lab of an opened case to start and load its data. It is long because the first start
 * downloads nats-server.
 */
const ARRIVAL_MS = 600_000;
const MAX_FILES = 40;

interface SaveOptions {
  mask: string[];
  data: boolean;
  recording: boolean;
  traces?: boolean;
  trace: string[];
  dryRun?: boolean;
  anyway?: boolean;
}

export function caseCommand(cases: Command, cli: () => Cli): void {
  cases
    .command('save <file>')
    .description(
      'list what a case will have, then write it: the project, the data of the lab, the recording and the last runs',
    )
    .option(
      '--mask <field>',
      'hide a field ($.card.number, $..email) or a header; you can repeat this option',
      (value, all: string[]) => [...all, value],
      [],
    )
    .option('--no-data', 'leave out the streams and buckets')
    .option('--no-recording', 'leave out the recording')
    .option('--traces', 'add the traces that failed or were slow, or else the newest, with their payloads')
    .option(
      '--trace <message>',
      'add the trace of a message, such as ORDERS#3, or those with this id; you can repeat this option',
      (value, all: string[]) => [...all, value],
      [],
    )
    .option('--dry-run', 'only list it')
    .option('--anyway', 'write it although it has secrets, or although the restart loses data')
    .action((file: string, options: SaveOptions) => save(cli(), file, options));

  cases
    .command('info <file>')
    .description('show what a case says it contains; needs no lab')
    .action((file: string) => {
      const { out } = cli();
      const { about } = readCase(resolve(file), 'about');
      out.answer(about, (style) => caseLines(about, style));
    });

  cases
    .command('open <file>')
    .description(
      'unpack a case, start a lab of its own with its data, and open it in the browser; sends no request and starts no mock',
    )
    .option('--to <folder>', 'an empty folder for its project (default: one in the folder for user data)')
    .option('--no-open', 'open no browser')
    .action((file: string, options: { to?: string; open: boolean }) => open(cli(), file, options));
}

async function save(cli: Cli, file: string, options: SaveOptions): Promise<void> {
  const { out } = cli;
  const path = resolve(file.toLowerCase().endsWith(CASE_EXTENSION) ? file : file + CASE_EXTENSION);
  if (cli.context !== null) throw targetError('lab-only', { what: 'a case' });
  if (existsSync(path) && !options.dryRun) throw projectError('project-exists', { file: path });
  await withOwnedWork(cli, async ({ host }) => {
    const traces = await tracesOf(host, options);
    const wish = { masks: options.mask, withData: options.data, withRecording: options.recording, traces };
    const plan = await host.call('case.plan', wish);
    const restart = plan.restarts ? ['', `The lab restarts to save its state. ${plan.loss ?? ''}`.trim()] : [];
    if (options.dryRun) return out.answer(plan, (style) => [...caseLines(plan, style), ...restart]);
    if (!out.isJson) out.lines([...caseLines(plan, out.style), ...restart]);
    const reasons = [
      ...(plan.secrets.length > 0 ? ['the case would have secrets'] : []),
      ...(plan.loss === null ? [] : ['the restart would lose data']),
    ];
    if (reasons.length > 0 && !options.anyway)
      throw commandError('not-allowed', {
        reason: reasons.join(', and '),
        wayOut:
          "Nothing was written. --mask '$..NAME' hides a field, and needs no restart. --anyway writes the case as it is.",
      });
    const saved = await host.call('case.save', { ...wish, listedAt: plan.listedAt, path, acceptsLoss: options.anyway });
    out.answer(saved, (style) => [
      ...saved.contents.notes.slice(plan.notes.length).map((note) => style.late(note)),
      '',
      `Wrote ${saved.path}, ${formatBytes(saved.bytes)}. \`jetlab case open\` or a double click opens it.`,
    ]);
  });
}

async function tracesOf(host: Lab['host'], { traces, trace }: SaveOptions): Promise<TraceStart[]> {
  const starts = traces ? notableTraces((await host.call('traces.list', {})).traces) : [];
  for (const text of trace) {
    const [, stream, sequence] = /^([^\s#]+) *#([1-9]\d*)$/.exec(text) ?? [];
    if (stream !== undefined) starts.push({ stream, sequence: Number(sequence) });
    else starts.push(...(await findTraces(host, text)).map(({ start }) => start));
  }
  if (starts.length <= MAX_TRACES) return starts;
  const reason = `a case can have ${MAX_TRACES} traces, and these are ${formatCount(starts.length)}`;
  throw commandError('not-allowed', { reason, wayOut: 'Name fewer, or give an id that fewer messages have.' });
}

async function open(cli: Cli, file: string, options: { to?: string; open: boolean }): Promise<void> {
  const { out, install, site } = cli;
  const root = defaultWorkspaceOf(site.workspace ?? workspaceDir(process.env));
  const to = options.to === undefined ? null : resolve(options.to);
  const { about, folder, workspace } = unpackCase(resolve(file), root, to);
  if (!out.isJson) out.lines([...caseLines(about, out.style), '', `Its project is in ${folder}.`]);
  await startWebHost(workspace, { entries: install.entries, opensBrowser: options.open });
  const { problems } = await arrivalIn({ ...cli, workspaceDir: workspace, context: null });
  const shown = (...words: string[]): string => `  ${shownCommand({ context: null, workspace }, ...words)}`;
  out.answer({ about, folder, workspace, problems }, (style) => [
    ...problems.map((problem) => style.late(problem)),
    'Its lab runs. No request was sent and no mock started; read them before you do that.',
    '',
    shown('open'),
    shown('mock'),
    shown('request', 'run'),
    shown('down'),
  ]);
}

/**
 * Waits until the lab of an opened case has loaded the case's data. Rejects with the reason if the lab cannot start.
 */
function arrivalIn(cli: Cli): Promise<CaseArrival> {
  return withLab(cli, async (lab) => {
    const failed = Promise.withResolvers<never>();
    lab.host.watch('lab.snapshot', null, ({ phase, failure }) => {
      if (phase === 'failed' && failure) failed.reject(JetlabError.fromData(failure as ErrorData));
    });
    const wait = { what: 'Starting the lab of the case', withinMs: ARRIVAL_MS };
    const project = await waitFor(
      { ...lab, refused: failed.promise },
      'project.value',
      null,
      (value) => value?.arrival?.isOver !== false,
      wait,
    );
    if (!project?.arrival) throw new Error('the workspace of the case has lost its project');
    return project.arrival;
  });
}

function caseLines(contents: CaseContents, style: Style): string[] {
  const { name, parts, files, failures, traces = [], masks, secrets, notes } = contents;
  const sized = (bytes: number | null): string => (bytes === null ? '' : `  ${style.faint(formatBytes(bytes))}`);
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];
  const more = files.length - MAX_FILES;
  const listed = [
    ...files.slice(0, MAX_FILES).map(({ path, bytes }) => `    ${path}${sized(bytes)}`),
    ...(more > 0 ? [`    and ${formatCount(more)} more, which --json lists`] : []),
  ];
  return [
    style.strong(`The case of ${name}`),
    ...parts.flatMap(({ what, bytes }, i) => [`  ${what}${sized(bytes)}`, ...(i === 0 ? listed : [])]),
    ...section(
      style.bad('Not as expected in the last run'),
      failures.map(({ path, reasons }) => `${path}: ${reasons.join('; ')}`),
    ),
    ...traces.flatMap(({ title, payloads }) => section(`Payloads in the trace of ${title}`, payloads)),
    ...section('Masked', masks),
    ...(secrets.length === 0
      ? ['', 'Jetlab found nothing that looks like a secret.']
      : section(style.late('Looks like a secret'), secrets)),
    ...section('Good to know', notes),
  ];
}
