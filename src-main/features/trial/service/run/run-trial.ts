import { JetlabError } from '#basics/errors/errors.ts';
import { SITUATIONS } from '#broker/observe/verdict/model/situations.ts';
import { provedBy } from '../../model/proved.ts';
import { outcomeOf, resultOf, type SituationResult, type TrialReport } from '../../model/report.ts';
import { Drive } from './drive.ts';
import { payloadOf } from './feed-source.ts';
import { getGoing } from './get-going.ts';
import { LabView, type TrialLab } from './lab-view.ts';
import type { TrialContext, TrialPlan } from './plan.ts';
import { ProgramUnderTest, notTried } from './program-under-test.ts';
import { SituationRun } from './situation-run.ts';
import { coreReadsOf, replicaNotes } from './steady.ts';
import { UserCheck } from './user-check.ts';
import { audit } from './verdicts.ts';

const WHOLE_MS = 30_000;

export interface Progress {
  doing(text: string): void;
  played(result: SituationResult): void;
}

/**
 * Runs a program through situations, one at a time. Leaves the lab without faults, and stops what it has started.
 * Returns `null` if the user stopped the trial.
 *
 * @throws JetlabError `program-not-tried`, `program-unknown`
 */
export async function runTrial(
  lab: TrialLab,
  plan: TrialPlan,
  options: { signal: AbortSignal; progress: Progress },
): Promise<TrialReport | null> {
  if (plan.payload !== null) payloadOf(plan.payload);
  using view = await LabView.open(lab, options.signal);
  const underTest = new ProgramUnderTest(view, plan.command, plan.client);
  const check = plan.check && new UserCheck(plan.check);
  const context: TrialContext = {
    view,
    underTest,
    feed: null,
    drive: null,
    check,
    patienceMs: plan.patienceMs,
    startedAt: 0,
    work: [],
    alternating: [],
  };
  try {
    await requireWhole(view);
    context.startedAt = Date.now();
    // The `--drive` command starts at once, because a service may connect only when it is first called.
    context.drive = plan.drive && new Drive(view, plan.drive);
    return await runSituations(context, plan, options.progress);
  } catch (error) {
    if (!options.signal.aborted) throw error;
    if (options.signal.reason instanceof JetlabError) throw options.signal.reason;
    return null;
  } finally {
    context.feed?.[Symbol.dispose]();
    context.drive?.[Symbol.dispose]();
    await underTest.stop();
  }
}

async function requireWhole(view: LabView): Promise<void> {
  const set = view.injections.find(({ endedAt }) => endedAt === null);
  if (set) throw notTried(`A fault is set: ${set.title}.`, '`jetlab fault clear --all` ends it.');
  if (await view.until(() => view.isWhole, WHOLE_MS)) return;
  throw notTried('A node is down, or a stream lacks a replica.', '`jetlab status` and `jetlab groups` show which.');
}

async function runSituations(context: TrialContext, plan: TrialPlan, progress: Progress): Promise<TrialReport> {
  const { view, underTest, startedAt } = context;
  progress.doing('Waiting for the program');
  await underTest.begin();
  const idle = await getGoing(context, plan);
  const rules = () => ({
    allowed: plan.allowed,
    programs: underTest.programs.map(({ name, language, version }) => ({ name, language, version })),
    isJob: underTest.isJob,
  });
  const runs = plan.situations.map((id) => [id, new SituationRun(id, context)] as const);
  let givenUp = idle === null ? null : 'The trial ended in steady.';
  let hasStopped = false;
  for (const [id, run] of runs) {
    progress.doing(SITUATIONS[id].title);
    if (id === 'steady' && idle !== null) run.leaveOpen(idle);
    else if (id === 'steady') givenUp = await run.watch();
    else if (givenUp !== null) run.skip(givenUp);
    else if (
      hasStopped &&
      !underTest.isJob &&
      !((await underTest.restart()) && (await underTest.whyNotGoingOn()) === null)
    )
      run.leaveOpen((givenUp = 'The program had stopped working.'));
    else await run.run();
    if (id === 'steady' && !plan.allowed.includes('lost')) for (const text of coreReadsOf(context)) run.leaveOpen(text);
    hasStopped = run.played.wentOn === false;
    progress.played(resultOf(run.played, rules()));
  }

  progress.doing('Comparing the results with the streams');
  // Stop the test messages, unless a worker batches its inputs and needs more of them to finish its last batch. The
  // final check ignores these extra inputs.
  if (context.feed) context.feed.isPaused = !context.work.some((work) => work.combinesInputs);
  const judged = runs.flatMap(([, run]) => (run.period === null ? [] : { run, period: run.period }));
  const verdicts = await audit(
    judged.map(({ period }) => period),
    context,
  );
  for (const [i, verdict] of verdicts.entries()) if (verdict !== null) judged[i]?.run.revise(verdict);
  const situations = runs.map(([, run]) => resultOf(run.played, rules()));
  return {
    jetlab: 'trial',
    version: 1,
    outcome: outcomeOf(situations),
    ...rules(),
    startedAt,
    endedAt: Date.now(),
    lab: { server: view.lab.program?.version ?? null, nodes: view.lab.nodes.length },
    fed: [...(context.feed?.subjects ?? [])],
    ...provedBy(
      situations,
      runs.flatMap(([id, run]) => (run.isUntried ? id : [])),
    ),
    notes: notesOf(context),
    situations,
  };
}

function notesOf(context: TrialContext): string[] {
  const { underTest, feed } = context;
  return [
    ...(feed?.laterStages ?? []).map(
      (subject) =>
        `Jetlab also sent its first messages on ${subject}, before it saw that the program publishes there. --feed avoids that.`,
    ),
    ...new Set(
      (feed?.subjects ?? [])
        .flatMap((subject) => feed?.origins.get(subject) ?? [])
        .map((origin) => `Their payload is made from ${origin}.`),
    ),
    ...(underTest.isJob ? ['The program ends when its work is done, so Jetlab ran it once for each situation.'] : []),
    ...replicaNotes(context),
  ];
}
