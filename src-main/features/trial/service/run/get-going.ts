import { subjectMatches } from '#basics/subject/subject.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { consumersOf } from './aims.ts';
import { Feed, subjectsOf, type Consumers, type FeedPlan } from './feed.ts';
import { listenersOf } from './listeners.ts';
import type { TrialContext, TrialPlan } from './plan.ts';
import { RESUME_TIMEOUT_MS, notTried } from './program-under-test.ts';

/** A worker that receives nothing for this long is assumed to have no publisher. */
const IDLE_MS = 1_200;
/** How long to wait for a worker's next pull request. The official clients renew an idle one after 30 s. */
const NEXT_PULL_MS = 35_000;
/**
 * How many messages Jetlab publishes on each subject before each run of a job (a program that exits when its work is
 * done), if the job consumes messages.
 */
const JOB_INPUTS = 5;

/**
 * Waits until the programs are active. If they only wait for messages, Jetlab starts to send some. Returns `null` on
 * success, and otherwise a text that says why they cannot be tested and which options would help.
 *
 * @throws JetlabError `program-not-tried` if they end with an error before they have done anything
 */
export async function getGoing(context: TrialContext, plan: TrialPlan): Promise<string | null> {
  const { view, underTest, drive, patienceMs } = context;
  const gets = () => underTest.sum('taken') + underTest.sum('received') > 0;
  const isActive = () => gets() || underTest.sum('published') > 0;
  const listens = () => underTest.programs.some((item) => item.consumers.length + item.subscriptions.length > 0);
  const consumes = () => underTest.programs.flatMap(consumersOf).length > 0;

  const earlier = plan.client === null ? null : await listenersOf(plan.client, view);
  if (earlier) underTest.earlier = earlier;
  // A worker that was already running reveals its consumer only with its next pull request, so wait for that. With
  // `--feed` the subject is known, so there is no need to wait.
  if (earlier?.mayPull && plan.feed === null && !drive)
    await underTest.until(() => isActive() || consumes(), Math.max(NEXT_PULL_MS, patienceMs));
  else if (plan.feed === null || plan.command !== null)
    await underTest.until(() => isActive() || (!drive && listens()), patienceMs);
  // Wait longer with `--drive`, because one run of that command can be a whole test suite.
  if (drive) await underTest.until(() => isActive() || drive.finished > 0, RESUME_TIMEOUT_MS);
  const fed = await feedPlanOf(context, plan);
  if (fed !== null) {
    const feed = (context.feed = new Feed(view, underTest, { ...fed, needsAcks: await needsAcks(context) }));
    if (underTest.ended?.exitCode === 0) {
      underTest.isJob = true;
      await startJob(context);
    }
    await underTest.until(
      () => gets() || feed.refusal !== null,
      underTest.sum('published') > 0 ? IDLE_MS : RESUME_TIMEOUT_MS,
    );
    if (!isActive() && !underTest.ended)
      return (
        feed.refusal ??
        `It has not taken the messages on ${feed.subjects.join(', ')}. Give --feed a subject that it reads.`
      );
  }
  if (isActive()) return null;
  if (underTest.ended && underTest.ended.exitCode !== 0)
    throw notTried(underTest.ended.endWords, '--show-output shows what it prints.');
  if (drive?.successes === 0 && drive.failure !== null) return `The command of --drive fails. ${drive.failure}`;
  const idle = underTest.ended
    ? 'It ended without publishing or taking a message.'
    : `It has published nothing and taken no message for ${formatLength(earlier?.mayPull ? Date.now() - context.startedAt : patienceMs)}.`;
  return `${idle} Give --drive a command that makes it work, such as an HTTP call, or --feed a subject that it reads. --patience waits longer.`;
}

/**
 * Starts one run of a job, a program that exits when its work is done. If Jetlab provides the job's input, first
 * publishes some messages.
 */
export async function startJob({ underTest, feed }: TrialContext): Promise<void> {
  for (let sent = 0; sent < JOB_INPUTS; sent++) await feed?.sendRound();
  underTest.runAgain();
}

function isStored(subject: string, { streams }: TrialContext['view']): boolean {
  return streams.some(({ subjects }) => subjects.some((pattern) => subjectMatches(subject, pattern)));
}

/**
 * Plans the test messages that Jetlab publishes for the programs. Returns `null` if they already get messages from
 * elsewhere.
 */
async function feedPlanOf(context: TrialContext, plan: TrialPlan): Promise<Omit<FeedPlan, 'needsAcks'> | null> {
  const { view, underTest, drive } = context;
  const { payload } = plan;
  const all = () => underTest.programs.flatMap(({ consumers }) => consumers);
  const subscriptions = () => [...new Set(underTest.programs.flatMap((program) => program.subscriptions))];
  const letRun = () => underTest.until(() => false, IDLE_MS);
  if (plan.feed === null && drive) return null;
  // Waits a moment first, because a program may begin by filling its own stream.
  if (plan.feed === null || all().length === 0) await letRun();
  if (plan.feed !== null) {
    // Send nothing to a program that only publishes: a project's `try.feed` setting is meant for its workers.
    const onlyPublishes =
      plan.command !== null && all().length + subscriptions().length === 0 && underTest.sum('published') > 0;
    const isRequest = !isStored(plan.feed.replaceAll(/[*>]/g, 'a'), view) && all().length === 0;
    return onlyPublishes
      ? null
      : { subjects: [plan.feed], payload, how: isRequest ? 'request' : 'jetstream', follows: null };
  }
  const workers = () => underTest.programs.flatMap(consumersOf);
  const watchers = () => (plan.mayFeedKeys ? all().filter(({ stream }) => stream.startsWith('KV_')) : []);
  const follows = workers().length > 0 ? workers : watchers;
  if (follows().length + subscriptions().length === 0) return null;

  const [before, published, received] = [
    await lastSequencesOf(follows(), view),
    underTest.sum('published'),
    underTest.sum('received'),
  ];
  await letRun();
  // Only a growing stream proves that another client publishes to it. Stored messages are not enough, because they
  // would run out during the trial.
  const after = await lastSequencesOf(follows(), view);
  const idle = follows().filter(({ stream }) => before.get(stream) === after.get(stream));
  const isBusy = underTest.sum('published') > published || underTest.sum('received') > received;
  if (follows !== workers && isBusy) return null;
  if (follows().length === 0) return { subjects: subscriptions(), payload, how: 'request', follows: null };
  const subjects = await subjectsOf(view, idle);
  return subjects.length === 0 ? null : { subjects, payload, how: 'jetstream', follows };
}

async function needsAcks({ view, underTest }: TrialContext): Promise<boolean> {
  const consumers = underTest.programs.flatMap(consumersOf);
  const infos = await Promise.all(
    consumers.map((consumer) => view.host.call('consumer.get', consumer).catch(() => null)),
  );
  return infos.some((info) => info !== null && info.config.ack_policy !== 'none');
}

async function lastSequencesOf(
  consumers: Consumers,
  { host }: TrialContext['view'],
): Promise<Map<string, number | null>> {
  const read = (name: string) =>
    host.call('stream.get', { name }).then(
      ({ state }) => state.last_seq,
      () => null,
    );
  return new Map(await Promise.all(consumers.map(async ({ stream }) => [stream, await read(stream)] as const)));
}
