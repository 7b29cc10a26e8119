import { setTimeout as delay } from 'node:timers/promises';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { formatCount } from '#basics/text/count.ts';
import { MAX_PAGE, type CallFilter } from '#broker/observe/call/model/call-log.ts';
import { RECEIVED_WITHIN_MS, type Call } from '#broker/observe/call/model/call.ts';
import { integer, timeOf } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import { callLine, detailLines, listLines } from './format-calls.ts';
import { readCalls } from './read-calls.ts';

const DEFAULT_LIMIT = 50;
/** A call is printed after it has stood still for one such time, because the next call can make it a step of its own. */
const FOLLOW_EVERY_MS = 200;

interface CallsOptions extends Pick<CallFilter, 'errors' | 'since' | 'subject' | 'search' | 'all'> {
  follow?: boolean;
  limit: number;
  id?: number;
  name?: string;
  record?: 'on' | 'off';
}

export function callsCommand(command: Command, cli: () => Cli): void {
  const alone = (option: Option) => option.conflicts(['errors', 'follow', 'since', 'subject', 'search', 'all']);
  command
    .option('-e, --errors', 'only errors and warnings')
    .option('-f, --follow', 'keep printing calls as they get their results')
    .option('--since <time>', 'only calls from this time on, such as 5m or 14:30', timeOf)
    .option('--subject <subject>', 'only calls on this subject, which can have wildcards', subjectOf)
    .option('--search <text>', 'only calls with this text in their row, headers or payloads', textOf)
    .option('--all', 'also inboxes, empty pulls and the other steps that are folded')
    .option('-n, --limit <count>', 'how many of the newest calls', integer(0, MAX_PAGE), DEFAULT_LIMIT)
    .addOption(
      alone(new Option('--id <id>', 'show one call with its frames').argParser(integer(1, Number.MAX_SAFE_INTEGER))),
    )
    .addOption(alone(new Option('--name <name>', 'give this name to a program that has none').argParser(textOf)))
    .addOption(alone(new Option('--record <state>', 'switch the call log on or off').choices(['on', 'off'])))
    .action((program: string | undefined, { follow, limit, id, name, record, ...rest }: CallsOptions) => {
      if (name !== undefined && program === undefined) command.error('error: --name needs the program to name');
      return withLab(cli(), async (lab) => {
        cli().interrupt.endWithReader();
        if (record !== undefined) return switchLog(lab, cli(), record === 'on');
        if (id !== undefined) return showCall(lab, cli(), id);
        if (name !== undefined && program !== undefined) return rename(lab, cli(), program, name);
        const filter = { ...rest, ...(program && { program }) };
        const read = await readCalls(lab.host, filter, limit, { mayComeLater: follow === true });
        if (!follow) return cli().out.answer(read.answer, (style) => listLines(read.answer, filter, style));
        await followCalls(lab, cli(), filter, read.answer.calls, read.version);
      });
    });
}

async function followCalls(
  lab: Lab,
  { out, interrupt }: Cli,
  filter: CallFilter,
  earlier: Call[],
  since: number,
): Promise<void> {
  let isOver = false;
  /** The outcome with which each of the latest calls was printed. A call changes also when only a count grows. */
  const printed = new Map<number, string>();
  const print = (call: Call) => {
    if (isUndecided(call) || printed.get(call.id) === call.outcome) return;
    printed.set(call.id, call.outcome);
    out.item(call, (style) => callLine(call, style));
  };
  const poll = async () => {
    for (const call of earlier) print(call);
    for (let changed: [number, number] = [since, since]; !isOver; await delay(FOLLOW_EVERY_MS)) {
      const { calls, total, version } = await lab.host.call('calls.list', { filter, changed, limit: MAX_PAGE });
      if (total > calls.length)
        out.remark(`${formatCount(total - calls.length)} calls came too fast and are not shown.`);
      for (const call of calls) print(call);
      for (const id of printed.keys()) if (printed.size > 2 * MAX_PAGE) printed.delete(id);
      changed = [changed[1], version];
    }
  };
  await Promise.race([poll(), interrupt.requested(), lab.lost]).finally(() => (isOver = true));
  process.exitCode = EXIT.interrupted;
}

/** Whether the log will soon say more: an answer is due, or it has yet to see who receives a publish. */
function isUndecided({ level, operation, outcome, stream, at }: Call): boolean {
  const mayBeReceived = operation === 'publish' && outcome === 'sent' && stream === null;
  return level === 'open' || (mayBeReceived && Date.now() - at < RECEIVED_WITHIN_MS);
}

async function showCall({ host }: Lab, { out }: Cli, id: number): Promise<void> {
  const detail = await host.call('calls.detail', { id });
  const { outcome, subject } = detail.call;
  const isUnheard = outcome === 'not-received' || outcome === 'no-responders';
  const now = isUnheard ? await host.call('calls.whoGets', { subject }) : null;
  out.answer({ ...detail, now }, (style) => detailLines(detail, now, style));
}

async function rename({ host }: Lab, { out }: Cli, program: string, name: string): Promise<void> {
  await host.call('calls.rename', { program, name });
  out.answer({ program, name }, () => `${program} is now ${name}, until it ends or the lab stops.`);
}

async function switchLog({ host }: Lab, { out }: Cli, isOn: boolean): Promise<void> {
  await host.call('settings.update', { callLog: isOn });
  out.answer({ isOn }, () => (isOn ? 'The call log is on.' : 'The call log is off, and its calls are gone.'));
}

function subjectOf(text: string): string {
  const [problem] = checkSubject(text);
  if (problem !== undefined) throw new InvalidArgumentError(describeSubjectProblem(problem));
  return text;
}

function textOf(text: string): string {
  if (text.trim() === '' || text.length > 200) throw new InvalidArgumentError('Give a text of 1 to 200 characters.');
  return text;
}
