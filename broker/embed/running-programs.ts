import { connect } from '@nats-io/transport-node';
import type { FaultInjector } from '#broker/cluster/fault/index.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { Trip } from '#broker/cluster/fault/model/trip.ts';
import type { ProgramClient } from '#broker/observe/host/program-client.ts';
import { awaitVerdict, readEvidence, VERDICT_TIMEOUT_MS } from '#broker/observe/program/index.ts';
import { answersOf } from '#broker/observe/verdict/model/answers.ts';
import { DEFAULT_PATIENCE_MS, type Question } from '#broker/observe/verdict/model/evidence.ts';
import { judge } from '#broker/observe/verdict/model/judge.ts';
import type * as api from './api.d.ts';
import { ClusterError } from './cluster-error.ts';
import { waitOrThrow } from './wait-or-throw.ts';
import '#basics/errors/problem-texts.ts';

const TIMEOUT_MS = 30_000;

interface Parts {
  injector: FaultInjector;
  programs: ProgramClient;
  /** Returns the client port of a ready node, bypassing Jetlab's proxies. */
  directPort(): number;
  /** Runs the work and converts its errors to `ClusterError`. Rejects once the cluster has closed. */
  call<T>(work: () => Promise<T>): Promise<T>;
}

/** Implements `cluster.client(name)`. */
export function clientOf(program: string, parts: Parts): api.Client {
  const set = (kind: Trip['kind'], options: object = {}) =>
    parts.call(() => setTrip({ ...options, kind, program }, parts));
  return {
    loseNextPublish: (options) => set('program.lose-publish', options),
    loseNextAck: (options) => set('program.lose-ack', options),
    delayNextAck: (options) => set('program.delay-ack', options),
    loseNextDelivery: (options) => set('program.lose-delivery', options),
    loseNextDeliveryAck: (options) => set('program.lose-delivery-ack', options),
    slowNextDelivery: (options) => set('program.slow-delivery', options),
    cutBeforeNextAck: (options) => set('program.cut', options),
    refuseNextPublish: (options) => set('program.refuse', options),
  };
}

async function setTrip(recipe: object, { injector, call }: Parts): Promise<api.Trip> {
  const trip = Trip.safeParse(recipe);
  if (!trip.success) {
    const wrong = trip.error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
    throw new ClusterError('option-invalid', `${wrong.join('; ')}.`);
  }
  const { id } = await injector.inject(trip.data, { by: 'app', boundMs: null });
  let ended: Injection | null = null;
  void injector.proofOf(id).then((injection) => (ended = injection));
  return {
    hit: ({ timeoutMs = TIMEOUT_MS } = {}) =>
      call(async () => {
        const { proof, facts } = await waitOrThrow('A message for this fault', () => ended, { timeoutMs });
        if (proof.state !== 'proved') throw new ClusterError('fault-not-proved', proof.evidence);
        const { subject, size, id: messageId, stream, sequence, consumer } = facts;
        return { subject, size, id: messageId, stream, sequence, consumer } as api.HitMessage;
      }),
  };
}

/** Implements `cluster.watch(name)`. */
export async function watchOf(program: string, { programs, directPort, call }: Parts): Promise<api.Watch> {
  const stop = await programs.watch();
  const from = Date.now();
  const figures = async () => {
    const found = (await programs.list()).find(({ name }) => name === program);
    // Throw if Jetlab cannot observe the client's traffic. Without this error, the client's figures would be 0 and its
    // verdict would show no mistakes, whatever it did.
    if (found?.notWatched)
      throw new ClusterError('program-not-watched', `${program} cannot be watched. ${found.notWatched}`);
    if (found) return found;
    throw new ClusterError(
      'program-unknown',
      `No client with the name ${program} has been connected during this watch.`,
    );
  };
  return {
    figures: () =>
      call(async () => {
        const { total, observedReconnects: reconnects, nodes, gaps } = await figures();
        return { ...total, reconnects, nodes, gaps };
      }),
    verdict: ({ patienceMs = DEFAULT_PATIENCE_MS, timeoutMs = VERDICT_TIMEOUT_MS } = {}) =>
      call(async () => {
        await figures();
        const question = { programs: [program], from, patienceMs, timeoutMs };
        return awaitVerdict(question, (asked) => readVerdict(asked, { programs, directPort }));
      }),
    answers: () =>
      call(async () => {
        await figures();
        return answersOf(await programs.ledger(from), program);
      }),
    stop,
  };
}

/**
 * Computes the verdict, using a new connection that it closes afterwards. A connection is not kept, because its node
 * may go away, and because an open connection would keep the test process alive.
 */
async function readVerdict(question: Question, { programs, directPort }: Pick<Parts, 'programs' | 'directPort'>) {
  const connection = await connect({ servers: `127.0.0.1:${directPort()}`, reconnect: false });
  try {
    return judge(await readEvidence(question, (since) => programs.ledger(since), connection));
  } finally {
    await connection.close();
  }
}
