import { isDeepStrictEqual } from 'node:util';
import type { FlowQuery, ProgramFlows } from '../../flow/model/flows.ts';
import { readFlows } from '../../flow/read-flows.ts';
import { listTraces } from '../../trace/list-traces.ts';
import type { ListQuestion, TraceQuestion } from '../../trace/model/question.ts';
import type { SpanTree, TraceList } from '../../trace/model/trace.ts';
import { readTrace } from '../../trace/read-trace.ts';
import { Snapshot } from '../../trace/snapshot.ts';
import { Ties } from '../../trace/ties.ts';
import { framesOf } from '../call-buffer.ts';
import type { CallLog } from '../call-log.ts';
import type { ActivityQuery, StreamActivity } from '../model/activity.ts';
import type { CallPage, CallQuery, LogOverview, StreamSubjects } from '../model/call-log.ts';
import type { CallDetail } from '../model/call.ts';
import type { UsedSubjects } from '../model/used-subjects.ts';
import { readActivity } from './activity/read-activity.ts';
import { listCallers } from './callers.ts';
import { describeCall } from './describe-call.ts';
import { findMistakes } from './mistakes.ts';
import { markOverdue } from './overdue.ts';
import { Receipts } from './receipts.ts';
import { usedSubjectsOf } from './used-subjects.ts';
import { Views } from './views.ts';

/**
 * Answers questions about the call log. What takes more than a frame to know, such as who received a publish, is worked
 * out here, so it costs nothing while nobody asks.
 */
export class LogReader {
  readonly #log: CallLog;
  readonly #views: Views;
  readonly #receipts: Receipts;
  #streams: readonly StreamSubjects[] = [];
  #updated = Promise.resolve();
  #overview: {
    version: number;

    found: Pick<LogOverview, 'programs' | 'folded' | 'mistakes'>;
  } | null = null;

  constructor(log: CallLog) {
    this.#log = log;
    this.#views = new Views(log);
    this.#receipts = new Receipts(log);
  }

  /** Takes the streams of the lab, which the links do not know. */
  noteStreams(streams: readonly StreamSubjects[]): void {
    if (isDeepStrictEqual(streams, this.#streams)) return;
    this.#streams = streams;
    this.#overview = null;
  }

  /** Takes the times for an ack of a consumer that was edited past the links. */
  noteAckWaits(stream: string, name: string, waitsMs: number[]): void {
    const { config } = this.#log.open.consumer(stream, name);
    if (config !== null) config.ackWaitsMs = waitsMs;
  }

  page({ filter, offset, limit, changed }: CallQuery): Promise<CallPage> {
    return this.#read(async () => {
      const { version } = this.#log;
      const all = await this.#views.matching(filter);
      const matches = changed ? all.filter((call) => call.changed > changed[0] && call.changed <= changed[1]) : all;
      const first = Math.min(offset ?? Infinity, Math.max(0, matches.length - (offset === undefined ? limit : 0)));
      const calls = matches.slice(first, first + limit).map(describeCall);
      return { calls, offset: first, total: matches.length, version };
    });
  }

  /** A call with its frames; `null` if the log no longer has it. */
  detail(id: number): Promise<CallDetail | null> {
    return this.#read(async () => {
      const call = this.#log.find(id);
      if (call === undefined) return null;
      const frames = framesOf(call).map(({ at, isFromServer, line, headers, payload, size }) => ({
        at,
        from: isFromServer ? ('server' as const) : ('program' as const),
        line: line.toString().trimEnd(),
        headers: headers.toString(),
        payload: payload?.toString('base64') ?? null,
        size,
      }));
      return { call: describeCall(call), frames, moreFrames: call.frames - frames.length };
    });
  }

  overview(): Promise<LogOverview> {
    return this.#read(async () => {
      const { settings, since, bytes, lastId, version } = this.#log;
      if (this.#overview?.version !== version) {
        const found = { ...(await listCallers(this.#log)), mistakes: await findMistakes(this.#log, this.#streams) };
        this.#overview = { version, found };
      }
      return { ...settings, since, bytes, lastId, ...this.#overview.found };
    });
  }

  /** The subjects that a program has used, for its least permissions. */
  usedSubjects(program: string): Promise<UsedSubjects> {
    return this.#read(() => usedSubjectsOf(this.#log, program));
  }

  /** What the programs have done with some streams; `null` while the log is off. */
  activity(query: ActivityQuery): Promise<StreamActivity[] | null> {
    return this.#read(async () => (this.#log.settings.isOn ? readActivity(this.#log, query) : null));
  }

  /** The programs as services with their inputs and outputs; `null` while the log is off. */
  flows(query: FlowQuery): Promise<ProgramFlows | null> {
    return this.#read(async () => (this.#log.settings.isOn ? readFlows(this.#log, query) : null));
  }

  /** The spans of one message; `null` if the log has nothing of it. */
  trace({ start, facts, copy }: TraceQuestion): Promise<SpanTree | null> {
    return this.#read(async () => readTrace(start, copy, new Ties(await Snapshot.of(this.#log, facts))));
  }

  traces({ query, facts, incidents }: ListQuestion): Promise<TraceList> {
    return this.#read(async () => listTraces(query, incidents, new Ties(await Snapshot.of(this.#log, facts))));
  }

  /** Call this when a program has a new name. */
  renamed(): void {
    this.#log.version++;
    this.#views.clear();
  }

  /** Answers a question, after the calls have the results that time alone gives. */
  async #read<T>(answer: () => Promise<T>): Promise<T> {
    const updated = this.#updated.then(async () => {
      await this.#receipts.update(this.#streams);
      markOverdue(this.#log);
    });
    this.#updated = updated.catch(() => undefined);
    await updated;
    return answer();
  }
}
