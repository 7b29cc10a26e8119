import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { z } from 'zod';
import { shellWord } from '#basics/text/shell-word.ts';
import { SITUATION_IDS, SITUATIONS, type Situation } from '#broker/observe/verdict/model/situations.ts';
import type { Mistake, ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import { assistantGuard } from '#cli/assistant-guard.ts';
import { TrySettings } from '#features/program/model/try-settings.ts';
import { DATA_NOTICE } from '../../model/answer.ts';
import { refuseReserved } from '../../model/consent-kind.ts';
import { lossesByLimits, lossOfMemory, UNLIMITED } from '../losses.ts';
import { trackWrites } from '../own-writes.ts';
import { runJetlab } from '../run-jetlab.ts';
import { badInput, tool } from '../tool.ts';

/** The fields that this tool needs from the report of `jetlab try`. */
interface Report {
  outcome: string;
  programs: { name: string }[];
  fed: string[];
  notes: string[];
  notProved: string[];
  situations: {
    id: string;
    outcome: string;
    skipped: string | null;
    proofs: string[];
    wentOn: boolean | null;
    verdict: ProgramVerdict | null;
    unknown: string[];
    mistakes: (Mistake & { harm: string; isAllowed: boolean; why: string; mend: string; code: string | null })[];
  }[];
}

const situations = SITUATION_IDS.map((id) => {
  const { title, isShort }: Situation = SITUATIONS[id];
  return `${id}${isShort ? '*' : ''}: ${title}.`;
});

export const tryProgram = tool({
  name: 'try_program',
  title: 'Try a program against failures',
  description:
    "Starts the user's publisher or worker, in any language, and takes it through real failures: lost acks, redeliveries, a crash, a killed leader. Returns pass, fail or inconclusive, what it lost, stored twice or handled twice, and for each mistake the message, the cause and the correction. The program must connect to $NATS_URL; its streams and consumers must exist. Jetlab sends messages for a worker. The user is asked first. One situation takes about 10 s, the usual set about a minute.",
  input: z.strictObject({
    command: z
      .array(z.string())
      .min(1)
      .optional()
      .describe('program and arguments, without a shell: ["node", "worker.js"]'),
    folder: z.string().optional().describe('where it runs; by default where jetlab mcp runs'),
    client: z.string().optional().describe('instead of command: the name of a program that is connected already'),
    ...TrySettings.shape,
    situations: TrySettings.shape.situations.describe(`by default those with *. ${situations.join(' ')}`),
  }),
  does: 'changes',
  reachesPrograms: true,
  needs: 'try',
  async run({ command, folder: given, client, situations: only, allow, feed, payload, drive, check }, call) {
    if ((command === undefined) === (client === undefined)) throw badInput('try_program', 'give "command" or "client"');
    const { cli } = call.session;
    const folder = resolve(given ?? '.');
    // If there is a project, the program's folder must be inside it. Without a project, any folder is accepted, and the
    // consent question shows it to the user.
    if (given !== undefined && cli.project !== null) assistantGuard(cli).require(folder);
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
      throw badInput('try_program', `there is no folder ${folder}`);
    refuseReserved(feed);
    const line = command?.map(shellWord).join(' ');
    const displaced = await lossesByLimits(call, { entries: feed ? [{ subject: feed }] : [], ...UNLIMITED });
    const faults = [
      'Jetlab sets faults in the lab meanwhile, and sends test messages for a worker.',
      await lossOfMemory(call, 'any-one'),
      ...displaced,
    ].join(' ');
    const lines = [line, drive, check].filter((given) => given !== undefined);
    call.agree(
      lines.length === 0
        ? {
            kind: 'flood',
            act: `take your running program ${client} through failures`,
            effect: faults,
            mayRepeat: true,
          }
        : {
            kind: 'run',
            act:
              lines.length === 1
                ? `run this command in ${folder}:\n\n${lines[0]}\n\nIt runs with your rights`
                : `run these commands in ${folder}:\n\n${lines.join('\n\n')}\n\nThey run with your rights`,
            effect: faults,
            mayRepeat: true,
          },
    );
    if (displaced.length > 0) call.agree({ kind: 'delete', act: `send test messages on ${feed}`, effect: faults });
    await using _ = await trackWrites(call, Infinity, { hasProgram: true });
    await call.note(
      'run',
      `try ${line ?? client}`,
      `The assistant takes ${line === undefined ? client : `“${line}”`} through failures.`,
    );
    const options = {
      client,
      only: only?.join(',') || undefined,
      allow: allow && (allow.join(',') || 'none'),
      feed,
      payload,
      drive,
      check,
      confirm: 'stop',
    };
    const flags = Object.entries(options).flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`));
    const printed = await runJetlab(['--workspace', cli.workspaceDir, 'try', ...flags, '--', ...(command ?? [])], {
      folder,
      signal: call.signal,
      cancelsByInput: true,
      onProgress: ({ doing, ...steps }) => call.progress(doing, steps),
    });
    return verdictOf(JSON.parse(printed) as Report);
  },
});

function verdictOf({ outcome, programs, fed, notes, notProved, situations: all }: Report) {
  const mistakes = all.flatMap(({ id, mistakes: own }) => own.map((mistake) => ({ id, ...mistake })));
  const skipped = all.filter((item) => item.outcome === 'skipped');
  return {
    outcome,
    programs: programs.map(({ name }) => name),
    notice: DATA_NOTICE,
    mistakes: [...Map.groupBy(mistakes, ({ program, kind }) => `${program} ${kind}`).values()].flatMap((same) =>
      same.slice(0, 1).map(({ kind, harm, isAllowed, count, message, did, why, mend, code }) => ({
        kind,
        harm,
        allowed: isAllowed || undefined,
        in: same.map(({ id }) => id),
        count,
        message,
        did,
        why,
        mend,
        code,
      })),
    ),
    situations: all
      .filter((item) => !skipped.includes(item))
      .map(({ id, outcome: result, wentOn, proofs, verdict, unknown }) => ({
        id,
        outcome: result,
        wentOn: wentOn ?? undefined,
        proofs,
        notKnown: unknown.length > 0 ? unknown : undefined,
        ...(verdict && figuresOf(verdict)),
      })),
    notPlayed: skipped.length > 0 ? skipped.map(({ id, skipped: why }) => `${id}: ${why}`) : undefined,
    notProved: notProved.length > 0 ? notProved : undefined,
    notes: notes.length > 0 ? notes : undefined,
    fed: fed.length > 0 ? fed : undefined,
  };
}

/**
 * Returns the counts to report for one program. Leaves out the publishing counts if it published nothing, and the
 * delivery counts if it received nothing. If Jetlab cannot observe `handledTwice`, that field says so instead of 0.
 */
function figuresOf({
  published,
  taken,
  takenAgain,
  lost,
  storedTwice,
  handledTwice,
  outOfOrder,
  longestPauseMs,
}: ProgramVerdict) {
  const isUnseen = takenAgain > 0 && published === 0;
  return {
    lost,
    outOfOrder,
    longestPauseMs,
    ...(published > 0 && { published, storedTwice }),
    ...(taken > 0 && {
      taken,
      takenAgain,
      handledTwice: isUnseen ? 'not known: the program publishes no results' : handledTwice,
    }),
  };
}
