import { subjectsCollide } from '#basics/subject/subject.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { shellWord } from '#basics/text/shell-word.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import type { TrialContext } from './plan.ts';

const GIVE_DRIVE = 'If it serves calls, give --drive a command that makes one, and that fails if the call does.';
const GIVE_PAYLOAD = 'Give --payload a message that it accepts, or --drive a command that makes real work.';

/**
 * Explains why the programs did no real work in the situation without faults, and what input they need. Injecting
 * faults is pointless then. `null` if they did work.
 */
export function whyNoWork(verdict: ProgramVerdict, context: TrialContext): string | null {
  const { underTest, feed, drive } = context;
  const missing = missingStream(verdict);
  if (missing !== null && verdict.published === 0) return missing;
  const rejecting = verdict.work.find(({ acked, rejected }) => acked === 0 && rejected > 0);
  if (rejecting) {
    const what = `${rejecting.program} acked no message, and rejected ${formatCountOf(rejecting.rejected, 'message')}.`;
    return `${what} ${feed ? GIVE_PAYLOAD : 'Its work has not run. --show-output shows what it prints.'}`;
  }
  const { ended } = underTest;
  const fed = feed ? [...feed.subjects, ...feed.laterStages] : [];
  const hasFailed = Boolean(ended?.exitCode) || verdict.work.some(({ rejected }) => rejected > 0);
  if (fed.length > 1 && hasFailed)
    return `It failed or rejected a message after Jetlab had sent its own on ${fed.join(' and ')}.${ended?.exitCode ? ` ${ended.endWords}` : ''} If it is a pipeline, give --feed the subject of its first stage. ${GIVE_PAYLOAD}`;
  if (feed && ended && ended.exitCode !== 0 && underTest.sum('acked') + underTest.sum('replied') === 0)
    return `It finished none of Jetlab's messages. ${ended.endWords} ${GIVE_PAYLOAD}`;
  if (feed?.refusal && underTest.sum('received') > 0) return `${feed.refusal} ${GIVE_PAYLOAD}`;
  if (drive?.successes === 0 && drive.failure !== null && verdict.stored + verdict.taken === 0)
    return `The command of --drive fails. ${drive.failure}`;
  if (verdict.published + verdict.taken + underTest.sum('replied') > 0 || verdict.unread.length > 0 || ended?.exitCode)
    return null;
  if (isDriven(context)) return null;
  const subjects = underTest.programs.flatMap((program) => program.subjects).slice(0, 3);
  const core = 'Core NATS keeps no messages, so there is nothing to hold the program against.';
  const listens = underTest.programs.some(({ subscriptions }) => subscriptions.length > 0);
  if (subjects.length > 0)
    return `No stream takes ${subjects.join(', ')}. ${core}${listens && !drive ? ` ${GIVE_DRIVE}` : ''}`;
  if (feed && underTest.sum('received') > 0)
    return 'It got the requests of Jetlab, and answered none. Give --payload a request that it understands, or call it once with its own client, and Jetlab repeats that.';
  return `It uses no stream, and answers no requests. ${core}`;
}

/**
 * If publishes are refused because no stream listens on their subject, returns a message with the command that creates
 * the stream or bucket. Otherwise `null`.
 */
export function missingStream({ unanswered: [subject], unread }: ProgramVerdict): string | null {
  if (subject === undefined || unread.length > 0) return null;
  const [first = '', second = ''] = subject.split('.');
  if (first === '$KV') return `There is no bucket ${second}. Make it: jetlab kv add ${shellWord(second)}`;
  const name = first.toUpperCase().replaceAll(/[^A-Z\d_-]/g, '_');
  const subjects = shellWord(subject === first ? subject : `${first}.>`);
  return `No stream takes ${subject}, and no service answers there. Make a stream: jetlab stream add ${name} --subjects ${subjects}`;
}

/** Returns notes on the programs' streams that have only one replica, although the lab has nodes for more. */
export function replicaNotes({ view, underTest }: TrialContext): string[] {
  const used = underTest.programs.flatMap(({ streams, consumers }) => [
    ...streams,
    ...consumers.map(({ stream }) => stream),
  ]);
  return view.streams
    .filter(({ name, num_replicas }) => used.includes(name) && num_replicas === 1 && view.lab.nodes.length >= 3)
    .map(
      ({ name }) =>
        `${name} has one replica. It takes no messages while its node is down, and is back only when that node is.`,
    );
}

/** Whether the runs of `--drive` reach the programs and succeed. That shows their work, however they answer. */
export function isDriven({ drive, underTest }: TrialContext): boolean {
  return drive !== null && drive.successes > 0 && underTest.sum('received') > 0;
}

/** Names the subscriptions by which a program reads a stored subject without a consumer. */
export function coreReadsOf({ view, underTest }: TrialContext): string[] {
  return underTest.programs.flatMap(({ name, subscriptions, consumers }) =>
    view.streams
      .filter((stream) => consumers.every((consumer) => consumer.stream !== stream.name))
      .flatMap((stream) => {
        const takes = (subject: string) =>
          stream.subjects.some((own) => !own.startsWith('$') && subjectsCollide(own, subject));
        const subject = subscriptions.find(takes);
        return subject === undefined
          ? []
          : `${stream.name} stores ${subject}, and ${name} reads it without a consumer. So it misses all that comes while it is away. Let it read through a consumer, or allow lost.`;
      }),
  );
}

/** Whether programs that listen have, in all the time of `--patience`, used no stream and answered nobody. */
export function showsNothing({ underTest, view, drive, startedAt, patienceMs }: TrialContext): boolean {
  const { programs } = underTest;
  const isStored = (subject: string) =>
    view.streams.some(({ subjects }) => subjects.some((own) => subjectsCollide(own, subject)));
  return (
    drive === null &&
    Date.now() - startedAt > patienceMs &&
    underTest.sum('answered') + underTest.sum('taken') + underTest.sum('replied') === 0 &&
    programs.every(
      ({ subjects, subscriptions, consumers }) =>
        subscriptions.length > 0 && consumers.length === 0 && !subjects.some(isStored),
    )
  );
}
