import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { PermissionViolationError, type NatsConnection } from '@nats-io/transport-node';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { fileError } from '#basics/text/file-errors.ts';
import type { Target } from '#features/target/service/target.ts';
import { nodeOfConnection, openTaskConnection } from '#features/target/service/task-connection.ts';
import { awaitRoutes } from '#platform/nats/await-routes.ts';
import type { MockFile } from '../../model/mock/mock-file.ts';
import type { MockCall, RunningMock } from '../../model/mock/mock.ts';
import { findServices } from '../micro/find-services.ts';
import type { SecretMask } from '../request/mask-secrets.ts';
import { versionOf } from '../request/request-files.ts';
import { parseMock } from './parse-mock.ts';
import { runMock, type AnsweringMock } from './run-mock.ts';

const MAX_CALLS = 50;
const RETRY_MS = 250;
/** Another server addresses a request to the queue groups that it knows, and no event says when it knows a new one. */
const HANDOVER_MS = 100;
const CUT_OFF = 'It does not answer: it has lost its server, and tries to connect again.';
const FILE_GONE = 'Its file is gone. It answers as before, until you stop it.';

interface Listener {
  mock: AnsweringMock;
  connection: NatsConnection;
}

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
  #listener: Listener | null = null;
  /** What is wrong with its text or its connection. */
  #problem: string | null = null;
  #isFileGone = false;
  #isCutOff = false;
  /** The present connection, and those of earlier texts that still owe an answer. */
  readonly #connections = new Set<NatsConnection>();
  #isEnded = false;
  /** Runs the mock's starts, reloads and stops one at a time. */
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

  /**
   * Begins to answer. Resolves when every node knows the subscription, because until then a request through another
   * node gets "no responders".
   *
   * @throws JetlabError `lab-not-running`, `not-allowed`, `project-file-invalid`
   */
  async start(): Promise<void> {
    const { account } = this.#target.run;
    await this.#inTurn(() => this.#connect());
    // The mock runs, even if Jetlab's own connections are lost right now.
    await awaitRoutes(account).catch(() => undefined);
  }

  /** Loads a new text. If it has a mistake, the mock keeps its previous answers and reports the problem. */
  reload(text: string): Promise<void> {
    return this.#inTurn(async () => {
      const { file, problems, ...read } = parseMock(text);
      if (file === null) {
        const [first] = problems;
        return this.#set({ problem: `It answers as before, because line ${first?.line} is wrong: ${first?.text}.` });
      }
      if (versionOf(text) === this.state.version && this.#listener) return this.#set({ problem: null });
      const [old, before] = [this.#listener, this.#file];
      this.#file = file;
      const about = aboutOf(this.#path, text, { file, ...read });
      if (old && isDeepStrictEqual(subscriptionOf(file), subscriptionOf(before))) {
        old.mock.replace({ ...file, name: about.name });
        return this.#set({ ...about, problem: null });
      }
      // Subscribe before the old subscription ends, so that no request finds nobody listening.
      const others = file.subject === before.subject ? this.state.others : undefined;
      this.#listener = null;
      await this.#connect(others, old).catch((error: unknown) => this.#failed(error));
      if (old && file.queue !== before.queue) await delay(HANDOVER_MS);
      await stopListening(old);
      this.#set(about);
    });
  }

  /** Records whether the mock's file is missing. The mock reports that as its problem. */
  setFileGone(isGone: boolean): void {
    if (isGone === this.#isFileGone) return;
    this.#isFileGone = isGone;
    // A mistake of the file goes with it. Its next text is loaded anew.
    this.#set(isGone && this.#listener ? { problem: null } : {});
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
      if (this.#listener) return;
      await delay(RETRY_MS, null, { ref: false });
    }
  }

  end(): Promise<void> {
    this.#isEnded = true;
    return this.#inTurn(() => this.#pause());
  }

  /**
   * @param known the other services that answer on the subject, if already known. Skips the search for them
   * @param old the listener of the mock's earlier text, which this one replaces
   */
  async #connect(known?: string[], old?: Listener | null): Promise<void> {
    if (this.#isEnded || this.#listener) return;
    const [file, path, name] = [this.#file, this.#path, this.#file.name ?? this.#path];
    // Stay on the same node. Otherwise a third one can learn of the old subscription's end before the new one's start.
    const first = (old && nodeOfConnection(old.connection)) ?? undefined;
    const connection = await openTaskConnection(this.#target, { name: 'mock', first });
    const found = known ? [] : await findServices(connection, { waitsForLate: false }).catch(() => []);
    const others = found.filter(
      ({ instance }) =>
        instance.id !== old?.mock.serviceId &&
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
    this.#listener = { mock, connection };
    this.#isCutOff = false;
    void this.#watch(connection);
    this.#set({ problem: null, others: known ?? [...new Set(others.map((service) => service.name))] });
  }

  /** Reports it as the mock's problem if its connection is lost or closed, or if the server removes a subscription. */
  async #watch(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status()) {
      if (this.#listener?.connection !== connection) continue;
      if (status.type === 'disconnect' || status.type === 'reconnect') {
        this.#isCutOff = status.type === 'disconnect';
        this.#set({});
      }
      const error = status.type === 'error' ? status.error : null;
      // The inbox served only the search for other services at the start.
      if (
        error instanceof PermissionViolationError &&
        error.operation === 'subscription' &&
        !error.subject.startsWith('_INBOX')
      )
        await this.#giveUp(connection, `its login may no longer subscribe to ${error.subject}`);
    }
    await this.#giveUp(connection, 'its connection was closed');
  }

  /** Stops listening, because the client renews neither a denied subscription nor a closed connection. */
  #giveUp(connection: NatsConnection, reason: string): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#listener?.connection !== connection) return;
      await this.#pause();
      this.#set({ problem: `It does not answer: ${reason}. Stop it, and start it again.` });
    });
  }

  async #pause(): Promise<void> {
    const listener = this.#listener;
    this.#listener = null;
    await stopListening(listener);
    await Promise.all(Array.from(this.#connections, (connection) => connection.close()));
  }

  #failed(error: unknown): void {
    const reason = isJetlabError(error, 'server-disconnected')
      ? 'It cannot reach a server.'
      : toErrorData(error, 'mock.start').message;
    this.#set({ problem: `It does not answer. ${reason}` });
  }

  #called(call: MockCall): void {
    this.#set({ calls: this.state.calls + 1, last: [call, ...this.state.last].slice(0, MAX_CALLS) }, 'measure');
  }

  #set(change: Partial<RunningMock>, urgency: 'now' | 'measure' = 'now'): void {
    if (change.problem !== undefined) this.#problem = change.problem;
    const ofListener = this.#isCutOff ? CUT_OFF : this.#isFileGone ? FILE_GONE : null;
    const problem = (this.#listener && ofListener) ?? this.#problem;
    this.state = { ...this.state, ...change, problem };
    this.#onChange(urgency);
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => undefined);
    return done;
  }
}

/** Takes no further requests, but still sends the delayed answers. */
async function stopListening(listener: Listener | null): Promise<void> {
  await listener?.mock.stop().catch(() => undefined);
  void listener?.mock.answered().then(() => listener.connection.close());
}

function subscriptionOf({ subject, queue, service }: MockFile) {
  return { subject, queue, service };
}

function aboutOf(path: string, text: string, read: { file: MockFile; remarks?: { line: number; text: string }[] }) {
  const remarks = (read.remarks ?? []).map((remark) => `Line ${remark.line}: ${remark.text}.`);
  return { name: read.file.name ?? path, subject: read.file.subject, version: versionOf(text), remarks };
}
