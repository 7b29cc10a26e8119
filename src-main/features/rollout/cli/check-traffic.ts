import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import { readDesignFile } from '#features/design/cli/design-file.ts';
import { designSchemas } from '#features/design/model/payload-schemas.ts';
import type { JsonSchemas, TrafficCheck } from '#features/message/model/payload-schema.ts';

type Subjects = TrafficCheck['subjects'];

export function addCheckTrafficCommand(design: Command, cli: () => Cli): void {
  design
    .command('check-traffic [file]')
    .description(
      'count the messages that do not fit their schema; without FILE, by all designs and the project; exit code 10 if there are any',
    )
    .option('--for <duration>', 'how long to listen; Ctrl C ends it earlier (default: 10s)', millis)
    .action((file: string | undefined, { for: forMs = 10_000 }: { for?: number }) =>
      withLab(cli(), async (lab) => {
        const only = file === undefined ? null : designSchemas(file, readDesignFile(file).design);
        const { subjects, unread = [] } = await listen(cli(), lab, only, forMs);
        cli().out.answer({ subjects, unread }, (style) => [...trafficLines(subjects, style), ...unread]);
        if (subjects.some(({ misfits }) => misfits > 0)) process.exitCode = EXIT.fail;
        else if (isAllUnchecked(subjects)) process.exitCode = EXIT.refused;
      }),
    );
}

/** @throws JetlabError `not-allowed` if there is nothing to check, or if the servers end the subscription */
async function listen(
  { out, interrupt }: Cli,
  lab: Lab,
  only: JsonSchemas | null,
  forMs: number,
): Promise<TrafficCheck> {
  const done = Promise.withResolvers<TrafficCheck>();
  const waiting = new AbortController();
  let at: 'connecting' | 'listening' | 'over' = 'connecting';
  const refuse = (reason: string, remedy: string): void =>
    done.reject(commandError('not-allowed', { reason, wayOut: remedy }));
  const stop = lab.host.watch('payload.traffic', { only }, (check) => {
    const { at: state, problem, subjects, unread = [] } = check;
    if (subjects.length === 0 && unread.length > 0) refuse('Jetlab has found no schema', unread.join(' '));
    else if (subjects.length === 0)
      refuse(
        'no subject has a schema',
        'Give one to a subject of the design, or name one under schemas in jetlab.yaml.',
      );
    else if (state === 'failed')
      refuse(`Jetlab cannot listen: ${problem}`, 'Check the servers and the rights of the user.');
    // Once the listening time is over, resolve with the next update from the host, because that update covers all
    // messages up to the end of that time.
    else if (at === 'over') done.resolve(check);
    else if (at === 'connecting' && state === 'listening') {
      at = 'listening';
      out.remark(`Listening to ${formatCountOf(subjects.length, 'subject')} for ${formatLength(forMs)}.`);
      const over = delay(forMs, null, { signal: waiting.signal }).catch(() => null);
      void Promise.race([over, interrupt.requested()]).then(() => (at = 'over'));
    }
  });
  try {
    return await Promise.race([done.promise, lab.lost]);
  } finally {
    waiting.abort();
    stop();
  }
}

/** Whether messages came, and none of them could be checked. */
function isAllUnchecked(subjects: Subjects): boolean {
  return (
    subjects.some(({ messages }) => messages > 0) && subjects.every(({ messages, unchecked }) => unchecked === messages)
  );
}

function trafficLines(subjects: Subjects, style: Style): string[] {
  const seen = subjects.filter(({ messages }) => messages > 0);
  if (seen.length === 0) return ['No message was published on a subject that has a schema.'];
  const sum = (of: 'messages' | 'misfits' | 'unchecked'): number => seen.reduce((all, item) => all + item[of], 0);
  const figures = ['MESSAGES', 'DO NOT FIT', 'NOT CHECKED'].map((title) => ({ title, align: 'right' as const }));
  const checked = formatCountOf(sum('messages') - sum('unchecked'), 'checked message');
  return [
    ...table(
      [{ title: 'SUBJECT' }, ...figures, { title: 'SCHEMA' }],
      seen.map((item) => [
        item.pattern,
        ...[item.messages, item.misfits, item.unchecked].map((n) => formatCount(n)),
        item.from,
      ]),
    ),
    ...seen.flatMap(({ pattern, problems }) =>
      problems.length === 0
        ? []
        : [
            '',
            style.strong(pattern),
            ...problems.map(({ text, count, subject }) => `  ${formatCount(count)} × ${text}  ${style.faint(subject)}`),
          ],
    ),
    '',
    sum('misfits') > 0
      ? style.bad(`${formatCount(sum('misfits'))} of ${checked} did not fit.`)
      : isAllUnchecked(subjects)
        ? style.late('No message was checked.')
        : `Nothing is wrong with ${checked}.`,
  ];
}
