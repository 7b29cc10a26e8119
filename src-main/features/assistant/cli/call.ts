import type { CallToolResult, McpServer, ServerContext } from '@modelcontextprotocol/server';
import { isJetlabError } from '#basics/errors/errors.ts';
import { pollLab, withOwnedWork, type Lab } from '#cli/lab.ts';
import type { InputOf } from '#features/contracts.ts';
import { shortened } from '../model/answer.ts';
import { consentTo, type Request } from './consent.ts';
import { callOther } from './other-features.ts';
import type { Session } from './session.ts';

/** How often a running call reports progress. MCP clients abandon a call that reports no progress for a long time. */
const ALIVE_EVERY_MS = 5_000;
const RESOURCE_LINKS_SINCE = '2025-06-18';
const LAB_STARTED =
  'No lab was running, so Jetlab has started it. It runs until clean_up with stop_lab, or jetlab down.';

/** One call of a tool, with everything that the tool can use. Resources that it opens are closed with it. */
export class Call implements AsyncDisposable {
  readonly session: Session;
  /** Aborted when the client cancels the call, or disconnects. */
  readonly signal: AbortSignal;
  readonly pictures: CallToolResult['content'] = [];
  /** A note for the assistant that this call had to start the lab. It is added to the tool's result. */
  news: string | undefined;
  readonly #server: McpServer;
  readonly #context: ServerContext;
  readonly #ended = Promise.withResolvers<void>();
  readonly #alive = setInterval(() => this.progress(this.#last.message), ALIVE_EVERY_MS);
  #last: { progress: number; total?: number; message: string } = { progress: 0, message: 'Waiting for the servers' };
  #lab: Promise<Lab> | null = null;
  #closed: Promise<unknown> | null = null;

  constructor(session: Session, server: McpServer, context: ServerContext) {
    this.session = session;
    this.signal = context.mcpReq.signal;
    this.#server = server;
    this.#context = context;
  }

  /**
   * Connects to the lab, and starts it if it is not running. With `--context`, connects to the servers of that
   * connection instead. If the tool call is cancelled, the promise `lost` of the returned `Lab` rejects, which ends all
   * waits.
   */
  lab(): Promise<Lab> {
    return (this.#lab ??= this.#open());
  }

  /** Like `lab`, but first refreshes the host's lists, such as the list of streams. */
  async freshLab(): Promise<Lab> {
    const lab = await this.lab();
    await pollLab(lab, this.session.cli);
    return lab;
  }

  /**
   * Whether the client supports the content type `resource_link`. MCP versions are dates, so they compare as strings.
   */
  get knowsResourceLinks(): boolean {
    return (this.#server.server.getNegotiatedProtocolVersion() ?? RESOURCE_LINKS_SINCE) >= RESOURCE_LINKS_SINCE;
  }

  /**
   * Asks for the user's consent, and returns only if they give it. Call it before any change.
   *
   * @throws see `consentTo`
   */
  agree(request: Request): void {
    const { allowed } = this.session;
    if (allowed.has(request.kind) || allowed.has(request.act)) return;
    if (consentTo(request, this.#server, this.#context) === 'always') allowed.add(request.act);
  }

  /**
   * Runs an action that the host may refuse unless it is confirmed with a name, such as a stream's name. After such a
   * refusal, asks the user for consent and runs the action again with the name that the host expects.
   */
  async confirmed<T>(request: Request, action: (confirm: string | undefined) => Promise<T>): Promise<T> {
    try {
      return await action(undefined);
    } catch (error) {
      if (!isJetlabError(error, 'confirmation-mismatch')) throw error;
      this.agree(request);
      return action(error.details.expected);
    }
  }

  /** Records an action on the timeline. Use it for actions that cause no timeline event by themselves. */
  async note(kind: InputOf<'assistant.note'>['kind'], title: string, text: string): Promise<void> {
    const { host } = await this.lab();
    await host.call('assistant.note', { kind, title: shortened(title, 100), text: shortened(text, 1_000) });
  }

  /** Masks the project's secrets in a result. A call that has not reached the lab has read no stored data. */
  async withoutSecrets(result: Record<string, unknown>): Promise<Record<string, unknown>> {
    const lab = await this.#lab?.catch(() => null);
    if (!lab) return result;
    return callOther<typeof result>(lab, 'request.withoutSecrets', JSON.parse(JSON.stringify(result))).catch(
      (error: unknown) => {
        // A build without projects knows no secrets, and a call can have ended the host.
        if (isJetlabError(error, 'unknown-command') || isJetlabError(error, 'host-disconnected')) return result;
        throw error;
      },
    );
  }

  /** Reports progress, if the client has asked for it. MCP requires the progress value to increase with each report. */
  progress(message: string, steps?: { done: number; total: number }): void {
    const progress = Number(Math.max(this.#last.progress + 0.001, steps?.done ?? 0).toFixed(3));
    this.#last = { ...this.#last, progress, message, ...(steps && { total: steps.total }) };
    const { _meta: { progressToken } = {}, notify } = this.#context.mcpReq;
    if (progressToken === undefined || this.signal.aborted) return;
    notify({ method: 'notifications/progress', params: { progressToken, ...this.#last } }).catch(() => undefined);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#alive);
    this.#ended.resolve();
    await this.#closed;
  }

  async #open(): Promise<Lab> {
    const { session, signal } = this;
    const cancelled = new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
    cancelled.catch(() => undefined);
    signal.throwIfAborted();
    await Promise.race([session.starting, cancelled]);
    const lab = await this.#connect().catch(async (error: unknown) => {
      if (session.isReadOnly || !isJetlabError(error, 'lab-not-running')) throw error;
      this.progress('Starting the lab');
      const differences = await Promise.race([session.startLab(), cancelled]);
      this.news = [LAB_STARTED, ...differences].join(' ');
      return this.#connect();
    });
    signal.throwIfAborted();
    const lost = Promise.race([lab.lost, cancelled]);
    lost.catch(() => undefined);
    return { ...lab, lost };
  }

  #connect(): Promise<Lab> {
    return new Promise((resolve, reject) => {
      this.#closed = withOwnedWork(this.session.cli, (lab) => {
        resolve(lab);
        return this.#ended.promise;
      }).catch(reject);
    });
  }
}
