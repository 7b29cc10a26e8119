import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection } from '@nats-io/transport-node';
import { isJetlabError } from '#domain/errors.ts';
import { subjectsCollide } from '#domain/subject/subject.ts';
import { fileError } from '#domain/text/file-errors.ts';
import { toErrorData } from '#domain/to-error-data.ts';
import type { Target } from '#features/target/service/target.ts';
import { openTaskConnection } from '#features/target/service/task-connection.ts';
import type { MockFile } from '../../model/mock/mock-file.ts';
import type { MockCall, RunningMock } from '../../model/mock/mock.ts';
import { findServices } from '../micro/find-services.ts';
import type { SecretMask } from '../request/mask-secrets.ts';
import { versionOf } from '../request/request-files.ts';
import { parseMock } from './parse-mock.ts';
import { runMock } from './run-mock.ts';

const MAX_CALLS = 50;
const RETRY_MS = 250;

interface MockSource {
  id: string;
  /** The path as the user gave it. The mock is named after it if the file has no `name`. */
  path: string;
  /** The path that identifies the file. */
  file: string;
  text: string;
}

/** A running mock. It keeps its id and its recorded calls when its text changes, and when the lab restarts. */
export class LiveMock {
  state: RunningMock;
  readonly #target: Target;
  readonly #path: string;
  readonly #mask: SecretMask;
  readonly #onChange: (urgency: 'now' | 'measure') => void;
  #file: MockFile;
  #disconnect: (() => Promise<void>) | null = null;
  /** The present connection, and those of earlier texts that still owe an answer. */
  readonly #connections = new Set<NatsConnection>();
  #isEnded = false;
  /** Runs the mock's starts, reloads and stops one at a time, so that two versions of it never listen at once. */
  #queue: Promise<unknown> = Promise.resolve();

  /** @throws JetlabError `project-file-invalid` */
  constructor(
    target: Target,
    { id, path, file: listedAs, text }: MockSource,
    mask: SecretMask,
    onChange: (urgency: 'now' | 'measure') => void,
  ) {
    const { file, problems, ...read } = parseMock(text);
    if (file === null) throw fileError('project-file-invalid', { file: path, problems });
    [this.#target, this.#path, this.#file, this.#mask, this.#onChange] = [target, path, file, mask, onChange];
    const about = aboutOf(path, text, { file, ...read });
    this.state = { id, file: listedAs, ...about, startedAt: Date.now(), calls: 0, last: [], others: [], problem: null };
  }

  /** Begins to answer. @throws JetlabError `lab-not-running`, `not-allowed`, `project-file-invalid` */
  start(): Promise<void> {
    return this.#inTurn(() => this.#connect());
  }

  /** Loads a new text. If it has a mistake, the mock keeps its previous answers and reports the problem. */
  reload(text: string): Promise<void> {
    return this.#inTurn(async () => {
      const { file, problems, ...read } = parseMock(text);
      if (file === null) {
        const [first] = problems;
        return this.#set({ problem: `It answers as before, because line ${first?.line} is wrong: ${first?.text}.` });
      }
      if (versionOf(text) === this.state.version && this.#disconnect) return this.#set({ problem: null });
      // If the subject is unchanged, reuse the list of other services on it. Searching again would keep the mock
      // offline for longer.
      const others = file.subject === this.#file.subject ? this.state.others : undefined;
      await this.#stopListening();
      this.#file = file;
      this.state = { ...this.state, ...aboutOf(this.#path, text, { file, ...read }) };
      await this.#connect(others).catch((error: unknown) => this.#failed(error));
    });
  }

  /** Stops answering until `resume`. Call it when the servers are about to stop. */
  suspend(): Promise<void> {
    return this.#inTurn(async () => {
      await this.#pause();
      this.#set({ problem: 'It answers again when the servers run.' });
    });
  }

  /** Reconnects the mock so that it answers again. Retries until it is connected, it is ended, or the servers stop. */
  async resume(): Promise<void> {
    const { signal } = this.#target.run.over;
    while (!this.#isEnded && !signal.aborted) {
      await this.#inTurn(() => this.#connect().catch((error: unknown) => this.#failed(error)));
      if (this.#disconnect) return;
      await delay(RETRY_MS, null, { ref: false });
    }
  }

  end(): Promise<void> {
    this.#isEnded = true;
    return this.#inTurn(() => this.#pause());
  }

  /** @param known the other services that answer on the subject, if already known. Skips the search for them */
  async #connect(known?: string[]): Promise<void> {
    if (this.#isEnded || this.#disconnect) return;
    const [file, path, { name }] = [this.#file, this.#path, this.state];
    const connection = await openTaskConnection(this.#target, { name: 'mock' });
    const found = known ? [] : await findServices(connection, { waitsForLate: false }).catch(() => []);
    const others = found.filter(({ instance }) =>
      instance.endpoints.some((endpoint) => subjectsCollide(endpoint.subject, file.subject)),
    );
    const mock = await runMock(connection, { ...file, name }, this.#mask, (call) => this.#called(call)).catch(
      async (error: unknown) => {
        await connection.close();
        if (isJetlabError(error, 'not-allowed')) throw error;
        const text = error instanceof Error ? error.message : String(error);
        throw fileError('project-file-invalid', { file: path, problems: [{ line: 1, column: 1, text }] });
      },
    );
    this.#connections.add(connection);
    void connection.closed().then(() => this.#connections.delete(connection));
    this.#disconnect = async () => {
      await mock.stop().catch(() => undefined);
      void mock.answered().then(() => connection.close());
    };
    this.#set({ problem: null, others: known ?? [...new Set(others.map((service) => service.name))] });
  }

  async #pause(): Promise<void> {
    await this.#stopListening();
    await Promise.all(Array.from(this.#connections, (connection) => connection.close()));
  }

  /** Takes no further requests, but still sends the delayed answers. */
  async #stopListening(): Promise<void> {
    const disconnect = this.#disconnect;
    this.#disconnect = null;
    await disconnect?.();
  }

  #failed(error: unknown): void {
    this.#set({ problem: `It does not answer. ${toErrorData(error, 'mock.start').message}` });
  }

  #called(call: MockCall): void {
    this.#set({ calls: this.state.calls + 1, last: [call, ...this.state.last].slice(0, MAX_CALLS) }, 'measure');
  }

  #set(change: Partial<RunningMock>, urgency: 'now' | 'measure' = 'now'): void {
    this.state = { ...this.state, ...change };
    this.#onChange(urgency);
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => undefined);
    return done;
  }
}

function aboutOf(path: string, text: string, read: { file: MockFile; remarks?: { line: number; text: string }[] }) {
  const remarks = (read.remarks ?? []).map((remark) => `Line ${remark.line}: ${remark.text}.`);
  return { name: read.file.name ?? path, subject: read.file.subject, version: versionOf(text), remarks };
}
