import { setTimeout as delay } from 'node:timers/promises';
import { readEvidence } from '#broker/observe/program/index.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import { answersOf } from '#broker/observe/verdict/model/answers.ts';
import type { Evidence, Question } from '#broker/observe/verdict/model/evidence.ts';
import { doneInputsOf, judge } from '#broker/observe/verdict/model/judge.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { clientsOf } from '#features/target/service/clients.ts';
import type { ProgramRecorder } from '#features/timeline/service/record-programs.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { program } from '../contract/program.ts';
import { overdue } from '../model/overdue.ts';
import { GapStories } from './gap-stories.ts';

const POLL_MS = 250;

/**
 * Observes the user's programs through the client links while `program.list` has a subscriber, and reports how faults
 * affected those programs.
 */
export class ProgramService implements Disposable {
  readonly served: Served<typeof program>;
  readonly #lab: LabService;
  readonly #recorder: ProgramRecorder;
  /** The observed programs; `null` until the links have started parsing. */
  readonly #list = new Cell<WatchedProgram[] | null>(null, { onWatched: () => this.#restart() });
  #watch = new AbortController();

  constructor(lab: LabService, recorder: ProgramRecorder) {
    this.#lab = lab;
    this.#recorder = recorder;
    lab.onRun(() => this.#restart());
    this.served = serve(program, {
      'program.list': () => ({ subscribe: (deliver) => this.#list.subscribe((list) => list && deliver(list)) }),
      'program.ledger': () => ({ subscribe: (deliver) => holdLedger(lab, () => deliver(null)) }),
      'program.verdict': (question) => verdictOf(lab.run, question),
      'program.audit': ({ periods }) => audit(lab.run, periods),
      'program.inputs': async (question) =>
        doneInputsOf({ ...question, ledger: await lab.run.host.programs.ledger(question.since ?? question.from) }),
      'program.subscriptions': ({ program: name }) => subscriptionsOf(lab, name),
      'program.answers': async ({ program: name, from }) => answersOf(await lab.run.host.programs.ledger(from), name),
      'program.redeliver': async (question) => {
        const { host, account } = lab.run;
        const ledger = await host.programs.ledger(question.from);
        const connection = account.pick('a nak');
        for (const { ackSubject } of overdue(ledger, question, Date.now())) connection.publish(ackSubject, '-NAK');
      },
    });
  }

  [Symbol.dispose](): void {
    this.#watch.abort();
  }

  #restart(): void {
    this.#watch.abort();
    this.#watch = new AbortController();
    const run = this.#lab.runOrNull;
    this.#list.set(run === null && this.#list.isWatched ? [] : null);
    if (run === null || !this.#list.isWatched) return;
    const { signal } = this.#watch;
    // Ignore the error: it means that the broker host has exited, which has also closed the programs' connections.
    void this.#follow(run, AbortSignal.any([signal, run.over.signal]))
      .catch(() => undefined)
      .then(() => signal.aborted || this.#list.set([]));
  }

  async #follow(run: LabRun, signal: AbortSignal): Promise<void> {
    const stories = new GapStories(this.#recorder, (question) => verdictOf(run, question), signal);
    signal.addEventListener('abort', () => this.#recorder.end());
    const stop = await run.host.programs.watch('counts');
    try {
      for (;;) {
        const programs = await run.host.programs.list();
        if (signal.aborted) return;
        const list = programs
          .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
          .map((program) => stories.take(program));
        if (list.length > 0 || this.#list.value?.length !== 0) this.#list.set(list);
        await delay(POLL_MS, null, { signal });
      }
    } finally {
      stop();
    }
  }
}

/** Makes the links of each run hold a ledger, until the returned function is called. */
function holdLedger(lab: LabService, onHeld: () => void): () => void {
  let held: Promise<(() => void) | undefined> = Promise.resolve(undefined);
  const hold = () => {
    // An error means that the broker host has ended.
    held = lab.runOrNull?.host.programs.watch('ledger').catch(() => undefined) ?? held;
    void held.then(onHeld);
  };
  const unlisten = lab.onRun(hold);
  hold();
  return () => {
    unlisten();
    void held.then((stop) => stop?.());
  };
}

async function subscriptionsOf(lab: LabService, name: string): Promise<string[]> {
  const programs = (await lab.run.host.programs.list()).filter(({ nodes }) => nodes.length > 0);
  const nodes = new Set(programs.find((item) => item.name === name)?.nodes);
  const clients = (await Promise.all([...nodes].map((node) => clientsOf(lab, node)))).flat();
  // Jetlab tells unnamed programs apart by their client library's language, but the entries in `clients` do not include
  // the language. So connections without a name can be assigned to a program only if there is a single unnamed program.
  const unnamed = programs.filter((item) => item.name.startsWith('unnamed '));
  const isUnnamed = unnamed.length === 1 && unnamed[0]?.name === name;
  const own = clients.filter((client) => client.type === 'nats' && client.name === (isUnnamed ? null : name));
  return [...new Set(own.flatMap((client) => client.subscriptions_list_detail.map(({ subject }) => subject)))];
}

async function verdictOf(run: LabRun, question: Question): Promise<ProgramVerdict> {
  return judge(await evidenceOf(run, question));
}

async function audit(run: LabRun, periods: [Question, ...Question[]]): Promise<(ProgramVerdict | null)[]> {
  const programs = [...new Set(periods.flatMap((period) => period.programs))];
  const from = Math.min(...periods.map((period) => period.from));
  const { now, ledger, streams, consumers, unread } = await evidenceOf(run, { ...periods[0], programs, from });
  const readFrom = streams.map(({ reachesBack, entries }) => (reachesBack ? 0 : (entries[0]?.at ?? now)));
  return periods.map((period) =>
    period.from < Math.max(ledger.wholeSince, ...readFrom)
      ? null
      : judge({ ...period, now, ledger, streams, consumers, unread }),
  );
}

function evidenceOf({ host, account }: LabRun, question: Question): Promise<Evidence> {
  return readEvidence(question, (from) => host.programs.ledger(from), account.pick('the messages of a program'));
}
