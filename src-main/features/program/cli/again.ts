import type { Command } from 'commander';
import { pollUntil } from '#basics/node/wait/index.ts';
import { MAX_PAGE } from '#broker/observe/call/model/call-log.ts';
import type { Call } from '#broker/observe/call/model/call.ts';
import { programError } from '#broker/observe/program/model/errors.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { withOwnedWork, type Lab } from '#cli/lab.ts';
import { callLine } from './format-calls.ts';
import { outputLine } from './program-logs.ts';
import { readCalls } from './read-calls.ts';

/** How long the command waits for the program's answer. At a breakpoint, none comes. */
const ANSWER_MS = 3_000;
const MAX_OUTPUT = 20;

export function againCommand(command: Command, cli: () => Cli): void {
  command
    .option('--id <id>', 'the message of this call, as `jetlab calls` numbers it', integer(1, Number.MAX_SAFE_INTEGER))
    .action((program: string, stream: string | undefined, sequence: string | undefined, { id }: { id?: number }) => {
      if (stream !== undefined && !/^\d+$/.test(sequence ?? ''))
        command.error('error: write the sequence after the stream, as a number', { code: 'commander.missingArgument' });
      return withOwnedWork(cli(), async (lab) => {
        const isMeant = (call: Call): boolean =>
          id === undefined
            ? stream === undefined || (call.stream === stream && call.sequence === Number(sequence))
            : true;
        const before = await findCall(lab, program, id, isMeant);
        const remark = () =>
          cli().out.isJson || cli().out.remark(`Waiting for ${program} to ask for messages. Ctrl C cancels.`);
        const waiting = setTimeout(remark, ANSWER_MS);
        const started = await lab.host
          .call('debug.deliverAgain', { call: before.id })
          .finally(() => clearTimeout(waiting));
        const read = async () => (await lab.host.call('calls.detail', { id: started.call })).call;
        const again = await pollUntil(read, ({ level }) => level !== 'open', { timeoutMs: ANSWER_MS, everyMs: 20 });
        const output = await lab.host.call('runner.lines', {
          programs: [program],
          during: [Math.floor(again.at), Date.now() + 1],
          limit: MAX_OUTPUT,
        });
        const since = await lab.host.call('calls.list', {
          filter: { program, since: again.at },
          offset: 0,
          limit: MAX_OUTPUT,
        });
        const calls = since.calls.filter(
          (call) => call.id > again.id && /^(?:publish|request|kv|object)$/.test(call.kind),
        );
        cli().out.answer({ before, again, calls, output }, (style) => [
          `Delivered ${before.target} again, to ${program} alone. What it does for it is real.`,
          ...[before, again, ...calls].map((call) => callLine(call, style)),
          ...output.map((line) => outputLine(line, style)),
          style.faint(`Both are in: jetlab trace --call ${again.id}`),
        ]);
      });
    });
}

/** The newest call with which a program has got the message. */
async function findCall(
  { host }: Lab,
  program: string,
  id: number | undefined,
  isMeant: (call: Call) => boolean,
): Promise<Call> {
  const { answer } = await readCalls(host, { program, ...(id !== undefined && { ids: [id] }) }, MAX_PAGE);
  const got = answer.calls
    .filter((call) => id !== undefined || /^(?:handle|receive)/.test(call.operation))
    .filter(isMeant);
  const call = got.at(-1);
  if (call !== undefined) return call;
  throw programError('not-repeated', {
    reason: `The call log has no such message of ${program}.`,
    wayOut: `\`jetlab calls ${program}\` lists what it has got.`,
  });
}
