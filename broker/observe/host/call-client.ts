import type { ActivityQuery, StreamActivity } from '../call/model/activity.ts';
import type { CallPage, CallQuery, LogOverview, LogSettings, StreamSubjects } from '../call/model/call-log.ts';
import type { CallDetail } from '../call/model/call.ts';
import type { UsedSubjects } from '../call/model/used-subjects.ts';
import type { FlowQuery, ProgramFlows } from '../flow/model/flows.ts';
import type { ListQuestion, TraceQuestion } from '../trace/model/question.ts';
import type { SpanTree, TraceList } from '../trace/model/trace.ts';
import type { Request } from './requests.ts';

/** Lets the host read the call log. The answers are not validated: they are many, and come from Jetlab's own process. */
export class CallClient {
  readonly #ask: (request: Request) => Promise<unknown>;

  constructor(ask: (request: Request) => Promise<unknown>) {
    this.#ask = ask;
  }

  /** Switching the log off drops all calls. */
  async configure(settings: LogSettings): Promise<void> {
    await this.#ask({ do: 'configure-log', settings });
  }

  /** Tells the log which subjects the streams take. Call it before a question, or a stored publish counts as not received. */
  async noteStreams(streams: readonly StreamSubjects[]): Promise<void> {
    await this.#ask({ do: 'note-streams', streams });
  }

  /** Tells the log the times for an ack that a consumer has after an edit. */
  async noteAckWaits(consumer: { stream: string; name: string; waitsMs: number[] }): Promise<void> {
    await this.#ask({ do: 'note-ack-waits', ...consumer });
  }

  async page(query: CallQuery): Promise<CallPage> {
    return (await this.#ask({ do: 'calls', query })) as CallPage;
  }

  /** A call with its frames; `null` if the log no longer has it. */
  async detail(id: number): Promise<CallDetail | null> {
    return (await this.#ask({ do: 'call', id })) as CallDetail | null;
  }

  /** The programs and their mistakes. */
  async overview(): Promise<LogOverview> {
    return (await this.#ask({ do: 'log-overview' })) as LogOverview;
  }

  /** Lets a trace see the messages of stand-ins that have this text in their headers; `null` ends that. */
  async follow(followed: { mark: string; account: string } | null): Promise<void> {
    await this.#ask({ do: 'follow', followed });
  }

  /** The spans of one message; `null` if the log has nothing of it. */
  async trace(question: TraceQuestion): Promise<SpanTree | null> {
    return (await this.#ask({ do: 'trace', question })) as SpanTree | null;
  }

  async traces(question: ListQuestion): Promise<TraceList> {
    return (await this.#ask({ do: 'traces', question })) as TraceList;
  }

  /** What the programs have done with some streams; `null` while the log is off. */
  async activity(query: ActivityQuery): Promise<StreamActivity[] | null> {
    return (await this.#ask({ do: 'activity', query })) as StreamActivity[] | null;
  }

  /** The programs as services with their inputs and outputs; `null` while the log is off. */
  async flows(query: FlowQuery): Promise<ProgramFlows | null> {
    return (await this.#ask({ do: 'flows', query })) as ProgramFlows | null;
  }

  async usedSubjects(program: string): Promise<UsedSubjects> {
    return (await this.#ask({ do: 'used-subjects', program })) as UsedSubjects;
  }

  /** Gives a name to a connection without one. Returns whether there is such a connection. */
  async rename(program: string, name: string): Promise<boolean> {
    return (await this.#ask({ do: 'rename-program', program, name })) === true;
  }
}
