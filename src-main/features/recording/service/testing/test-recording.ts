import { isDeepStrictEqual } from 'node:util';
import type { LabPhase, LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import { sampleLab } from '#broker/cluster/lab/model/testing/samples.ts';
import { until } from '#broker/testing/index.ts';
import type { Contract, Host, OutputOf } from '#features/contracts.ts';
import type { RecordedTopic } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { createHost } from '#platform/rpc/create-host.ts';
import type { ItemSource, Served } from '#platform/rpc/serve.ts';
import type { Recording } from '../../model/recording.ts';
import type { RecordingBounds } from '../bounds.ts';
import { RecordingService } from '../recording-service.ts';
import type { Reports } from '../reports.ts';

/** A recording service with topics that the test sets. */
export class TestRecording implements AsyncDisposable {
  readonly sources = {
    'lab.snapshot': new Cell<unknown>(snapshot('off')),
    'raft.groups': new Cell<unknown>([]),
    'raft.logs': new Cell<unknown>([]),
    'election.last': new Cell<unknown>([]),
    'node.history': new Cell<unknown>({}),
    'load.status': new Cell<unknown>({ at: 'idle' }),
    'stream.list': new Cell<unknown>([]),
    'consumer.list': new Cell<unknown>([]),
    'fault.injections': new Cell<unknown>([]),
    'member.operation': new Cell<unknown>(null),
  };
  readonly logs = new TestLogs();
  readonly host: Host;
  readonly #service: RecordingService;
  #isAbandoned = false;

  constructor(dir: string, bounds: Partial<RecordingBounds> = {}, reports: Reports | null = null) {
    this.#service = new RecordingService({
      dir,
      workspace: dir,
      version: 'test',
      events: () => [],
      bounds,
    });
    if (reports) this.#service.readReportsWith(reports, () => '');
    const sources: Partial<Record<RecordedTopic, Cell<unknown>>> = this.sources;
    this.#service.record({ source: (name) => sources[name] ?? new Cell<unknown>({ at: 'idle' }), logs: this.logs });
    this.host = createHost(this.#service.served as unknown as Served<Contract>, { actor: 'app' });
  }

  lab(phase: LabPhase): void {
    this.sources['lab.snapshot'].set(snapshot(phase));
  }

  get list(): Recording[] {
    let list: Recording[] = [];
    this.host.watch('recording.list', null, (value) => (list = value))();
    return list;
  }

  at(time: number): Promise<OutputOf<'recording.at'>> {
    return this.host.call('recording.at', { recording: null, time });
  }

  /** Waits until the recording shows this value for the topic `name`, and returns that time. */
  written(name: string, value: unknown): Promise<number> {
    return until(`${name} is recorded`, async () => {
      const time = Date.now();
      const reported = await this.at(time).catch(() => null);
      return reported && isDeepStrictEqual(reported.values[name], value) ? time : null;
    });
  }

  /** The newest recording, once it has ended. */
  ended(): Promise<Recording> {
    return until('the recording has ended', () => (this.list[0]?.state === 'ended' ? this.list[0] : null));
  }

  /** Ends like a killed process, without closing files. */
  abandon(): void {
    this.#isAbandoned = true;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#isAbandoned) await this.#service[Symbol.asyncDispose]();
  }
}

class TestLogs implements ItemSource<LogLine> {
  #deliver: Parameters<ItemSource<LogLine>['subscribe']>[0] = () => {};

  subscribe(deliver: Parameters<ItemSource<LogLine>['subscribe']>[0]): () => void {
    this.#deliver = deliver;
    return () => (this.#deliver = () => {});
  }

  emit(items: LogLine[]): void {
    this.#deliver({ items, dropped: 0 }, false);
  }
}

function snapshot(phase: LabPhase): LabSnapshot {
  return sampleLab({ phase, startedAt: null, nodes: [], links: [] });
}
