import { callersNamed, type LogOverview } from '#broker/observe/call/model/call-log.ts';
import type { CallClient } from '#broker/observe/host/call-client.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { PublishDraft } from '#features/message/model/publish-draft.ts';
import type { TraceReport } from '#features/message/model/trace.ts';
import type { Settings } from '#features/settings/model/settings.ts';
import { newAnswers } from '#features/target/service/new-answers.ts';
import { polled } from '#platform/rpc/polled.ts';
import { serve, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import { calls } from '../contract/calls.ts';
import { callError } from '../model/errors.ts';
import { describeReceivers } from '../model/who-gets.ts';

/** With the time to draw it, a call is on screen within a quarter of a second. */
const PAGE_EVERY_MS = 80;
const OVERVIEW_EVERY_MS = 500;
/** Commands that follow each other this closely share one reading of the streams. */
const STREAMS_FRESH_MS = 1_000;

interface Parts {
  lab: LabService;
  settings: ValueSource<Settings>;
  /** Asks the servers for the path of a message that they neither deliver nor store. */
  trace(draft: PublishDraft): Promise<TraceReport>;
}

/** Serves the call log, which the broker host keeps. */
export class CallService implements Disposable {
  readonly served: Served<typeof calls>;
  readonly #lab: LabService;
  readonly #stops: (() => void)[];
  /** When the servers were last asked for their streams. */
  #askedAt = Number.NEGATIVE_INFINITY;

  constructor({ lab, settings, trace }: Parts) {
    this.#lab = lab;
    let wanted: Settings | null = null;
    const configure = () => {
      if (wanted === null) return;
      const { callLog: isOn, callLogMegabytes: megabytes } = wanted;
      // An error means that the broker host has ended, and its log with it.
      lab.runOrNull?.host.calls.configure({ isOn, megabytes }).catch(() => undefined);
    };
    this.#stops = [lab.onRun(configure), settings.subscribe((value) => ((wanted = value), configure()))];
    this.served = serve(calls, {
      'calls.overview': () => this.#polled(OVERVIEW_EVERY_MS, (log) => log.overview()),
      'calls.page': (query) => this.#polled(PAGE_EVERY_MS, (log) => log.page(query)),
      'calls.summary': async () => (await this.#fresh()).overview(),
      'calls.list': async (query) => (await this.#fresh()).page(query),
      'calls.detail': async ({ id }) => {
        const detail = await (await lab.run.callLog()).detail(id);
        if (detail === null) throw callError('call-unknown', { id });
        return detail;
      },
      'calls.whoGets': async ({ subject }) => {
        // A template field in a subject would be filled in, and the answer be about another subject.
        if (subject.includes('{{')) return 'Jetlab cannot ask the servers about this subject.';
        const answer = describeReceivers(await trace({ ...EMPTY_DRAFT, subject, body: '', how: 'core' }));
        return lab.run.cluster.access.tenants.length === 0 ? answer : `${answer} That is for Jetlab's own account.`;
      },
      'calls.rename': async ({ program, name }) => {
        if (/^(?:jetlab-|unnamed )/.test(name)) throw callError('caller-name-reserved', { name });
        const { calls: log } = lab.run.host;
        if (await log.rename(program, name)) return;
        requireCaller(await log.overview(), program);
        throw callError('caller-named', { name: program });
      },
      'calls.permissions': async ({ program }) => {
        const { calls: log } = lab.run.host;
        const used = await log.usedSubjects(program);
        if (used.calls === 0) requireCaller(await log.overview(), program);
        return used;
      },
    });
  }

  [Symbol.dispose](): void {
    for (const stop of this.#stops) stop();
  }

  /** The log, after the servers were asked for their streams. They are seldom asked while no window is open. */
  async #fresh() {
    const { run } = this.#lab;
    if (performance.now() - this.#askedAt > STREAMS_FRESH_MS) {
      await newAnswers(this.#lab);
      this.#askedAt = performance.now();
    }
    return run.callLog();
  }

  #polled<T>(everyMs: number, read: (log: CallClient) => Promise<T>): ValueSource<T | null> {
    return polled(
      everyMs,
      async () =>
        (await this.#lab.runOrNull
          ?.callLog()
          .then(read)
          .catch(() => null)) ?? null,
    );
  }
}

/** @throws JetlabError `call-log-off`, `caller-unknown` */
function requireCaller(overview: LogOverview, name: string): void {
  if (!overview.isOn) throw callError('call-log-off', {});
  if (callersNamed(overview, name).length > 0) return;
  throw callError('caller-unknown', { name, known: overview.programs.map((each) => each.name) });
}
