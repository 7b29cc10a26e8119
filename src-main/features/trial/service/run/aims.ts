import { subjectMatches } from '#basics/subject/subject.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import type { Situation, SituationAim } from '#broker/observe/verdict/model/situations.ts';
import type { Lease } from '#broker/observe/verdict/model/verdict.ts';
import type { LabView } from './lab-view.ts';
import type { TrialContext } from './plan.ts';
import { isDriven } from './steady.ts';

const WHY_NOT: Record<Situation['needs'], string> = {
  anything: 'The program uses no stream, and answers no requests.',
  stream: 'The program uses no stream.',
  serves: 'This is for programs that only answer requests or watch.',
  lease: 'The program holds no lease.',
  publishes: 'The program publishes to no stream.',
  waits: 'The program waits for no ack of a stream.',
  takes: 'The program takes no messages of a consumer.',
  acks: 'The program acks no messages.',
  work: 'The program acks no messages, and publishes to no stream.',
  'any-ack': 'The program neither waits for acks nor sends any.',
};

/** The consumers that a program processes messages from. Watchers of keys or objects do not count. */
export function consumersOf({ consumers }: WatchedProgram): WatchedProgram['consumers'] {
  return consumers.filter(({ stream }) => !/^(KV|OBJ)_/.test(stream));
}

/**
 * Returns the aims of a situation: the programs, subjects and consumers that its faults will hit. Each program that
 * does what the situation needs, such as publishing, gets one aim, or one for each consumer, stream or subject pattern.
 * If no program qualifies, returns the reason as a sentence.
 */
export function aimsOf(situation: Situation, context: TrialContext, leases: readonly Lease[]): SituationAim[] | string {
  const { view, underTest } = context;
  const nodes = view.lab.sites?.[0]?.nodes ?? view.lab.nodes.map((node) => node.name);
  const aims = underTest.atWork.flatMap((program): SituationAim[] => {
    const { name, total, other, streams } = program;
    const work = context.work.filter((item) => item.program === name);
    const targets = targetsOf(
      program,
      view,
      work.flatMap(({ resultsIn }) => resultsIn),
    );
    const [target] = targets;
    const worker = consumersOf(program).at(-1);
    // Fall back to the consumer of a key or object watcher only if the program has no other consumer and does not
    // publish, because a watcher may get no messages during the trial.
    const consumer = worker ?? (target === undefined ? program.consumers.at(-1) : undefined);
    const waits = target !== undefined && streams.length > 0;
    const takes = consumer !== undefined && total.taken > 0;
    const acks = takes && total.acked > 0;
    const stream = target?.stream ?? consumer?.stream;
    const answers = other.replied > 0 || (isDriven(context) && other.received > 0);
    const does: Record<Situation['needs'], boolean> = {
      anything: stream !== undefined || answers,
      stream: stream !== undefined,
      serves: (takes || answers) && !waits && !acks,
      lease: leases.some((lease) => lease.program === name),
      publishes: target !== undefined,
      waits,
      takes,
      acks,
      'any-ack': waits || acks,
      work: acks || target !== undefined,
    };
    if (!does[situation.needs]) return [];
    const node = { by: 'node', node: program.nodes[0] ?? nodes[0] ?? '' } as const;
    // Aim the fault at a named consumer only if the program acks. A program that never acks may use an ordered
    // consumer, which is recreated under a new name after each missed message.
    const aim = {
      program: name,
      subject: target?.subject,
      consumer: acks ? worker?.name : undefined,
      stream: stream ?? '',
      node,
      nodes,
    };
    if (['publishes', 'waits'].includes(situation.needs)) {
      const outlets = context.alternating.filter((outlet) => outlet.program === name);
      const others = targets.filter((each) => outlets.every((outlet) => outlet.stream !== each.stream));
      const hit = outlets.filter(({ asksForAck }) => asksForAck || situation.needs === 'publishes');
      return [...hit, ...others].map((each) => ({ ...aim, stream: each.stream, subject: each.subject }));
    }
    const acked = work.filter((item) => item.acked > 0);
    if (!['takes', 'acks', 'work'].includes(situation.needs) || acked.length === 0) return [aim];
    return acked.map(({ consumer: own, resultsIn }) => ({
      ...aim,
      // With a single consumer, use its current name, because a program may recreate its consumer at each start.
      consumer: acked.length === 1 ? aim.consumer : own,
      subject: targets.find((each) => resultsIn.includes(each.stream))?.subject,
    }));
  });
  return aims.length > 0 ? aims : WHY_NOT[situation.needs];
}

/**
 * Returns the streams on which faults hit the program's publishes, each with the stream's subject that matches those
 * publishes. These are the first stream that the program publishes to, and all such streams in `resultsIn`. Buckets are
 * sorted last, so a bucket is first only if there is no plain stream.
 */
function targetsOf({ subjects }: WatchedProgram, view: LabView, resultsIn: readonly string[]) {
  const found = view.streams
    .flatMap(({ name, subjects: patterns }) =>
      patterns
        .filter((pattern) => subjects.some((subject) => subjectMatches(subject, pattern)))
        .slice(0, 1)
        .map((subject) => ({ stream: name, subject })),
    )
    .toSorted((a, b) => Number(a.subject.startsWith('$')) - Number(b.subject.startsWith('$')));
  return found.filter(({ stream }, i) => i === 0 || resultsIn.includes(stream));
}
