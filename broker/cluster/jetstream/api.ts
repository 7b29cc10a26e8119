import type {
  ConsumerInfo,
  JetStreamAccountStats,
  PurgeResponse,
  StreamInfo,
  StreamInfoRequestOptions,
} from '@nats-io/jetstream';
import { apiSubjects, withPrefix } from '#basics/nats/api-subjects.ts';

/**
 * A function that sends one request and returns its JSON response. It handles timeouts and errors itself; `context` is
 * passed to it unchanged.
 */
export type ApiRequest<Context> = (subject: string, body: object, context: Context) => Promise<Record<string, unknown>>;

/**
 * A response as the server sent it. Fields that the client's types do not know are kept, so that reading a config and
 * writing it back loses nothing.
 */
type Answer<Known> = Known & Record<string, unknown>;
type Page<Items> = Items & { total: number; missing?: string[]; offline?: Record<string, string> };
type Success = { success: boolean };
type StreamFilter = { subject?: string; offset?: number };
type StepDown = { placement?: { preferred: string } };
type ConsumerRequest = { stream_name: string; config: object; action?: string };
/** A stored message as the API returns it. `hdrs` and `data` are in base64. */
type WireMessage = { subject: string; seq: number; time: string; hdrs?: string; data?: string };

/**
 * A client for the JetStream API that sends its requests through any `ApiRequest` function.
 *
 * It is used instead of the official client's `JetStreamManager`, which adds defaults to configs, checks configs
 * against the server's version, and is bound to one connection. Responses are typed but not validated, and old servers
 * leave out newer fields.
 */
export class JetStreamApi<Context = void> {
  readonly #request: ApiRequest<Context>;

  constructor(request: ApiRequest<Context>) {
    this.#request = request;
  }

  /**
   * Returns a client that uses this API prefix, to reach another JetStream domain or account. It shares this client's
   * request function.
   */
  at(prefix: string): JetStreamApi<Context> {
    return new JetStreamApi((subject, body, context) => this.#request(withPrefix(subject, prefix), body, context));
  }

  /** The usage and the limits of the account. */
  accountInfo(context: Context) {
    return this.#ask<JetStreamAccountStats>(apiSubjects.accountInfo, {}, context);
  }

  /** Asks the meta leader to step down. Only the system account may send this request. */
  metaStepDown(context: Context, options: StepDown = {}) {
    return this.#ask<Success>(apiSubjects.metaStepDown, options, context);
  }

  /** One page of the names of streams. */
  streamNames(context: Context, options: StreamFilter = {}) {
    return this.#ask<Page<{ streams: string[] | null }>>(apiSubjects.streamNames, options, context);
  }

  /** One page of streams. */
  listStreams(context: Context, options: StreamFilter = {}) {
    return this.#ask<Page<{ streams: Answer<StreamInfo>[] | null }>>(apiSubjects.listStreams, options, context);
  }

  /** The config, the state and the replicas of a stream. */
  streamInfo(stream: string, context: Context, options: Partial<StreamInfoRequestOptions> = {}) {
    return this.#ask<StreamInfo>(apiSubjects.streamInfo(stream), options, context);
  }

  /** Creates a stream. Also succeeds if it exists with the same config. */
  createStream(stream: string, config: object, context: Context) {
    return this.#ask<StreamInfo>(apiSubjects.createStream(stream), config, context);
  }

  /** Replaces the whole config of a stream. */
  updateStream(stream: string, config: object, context: Context) {
    return this.#ask<StreamInfo>(apiSubjects.updateStream(stream), config, context);
  }

  /** Deletes a stream with its messages and consumers. */
  deleteStream(stream: string, context: Context) {
    return this.#ask<Success>(apiSubjects.deleteStream(stream), {}, context);
  }

  /** Removes messages from a stream; all of them if the body is empty. */
  purgeStream(
    stream: string,
    body: { filter?: string; seq?: number | undefined; keep?: number | undefined },
    context: Context,
  ) {
    return this.#ask<PurgeResponse>(apiSubjects.purgeStream(stream), body, context);
  }

  /** Starts a snapshot, which the server sends to `deliver_subject`. */
  snapshotStream(stream: string, body: object, context: Context) {
    return this.#ask<Pick<StreamInfo, 'config' | 'state'>>(apiSubjects.snapshotStream(stream), body, context);
  }

  /** Starts a restore. The response names the subject to which the caller sends the snapshot's archive. */
  restoreStream(stream: string, body: object, context: Context) {
    return this.#ask<{ deliver_subject?: string }>(apiSubjects.restoreStream(stream), body, context);
  }

  /** Stops the move of a stream to other servers. */
  cancelStreamMove(stream: string, context: Context) {
    return this.#ask<object>(apiSubjects.cancelStreamMove(stream), {}, context);
  }

  /** Asks the leader of a stream to step down. */
  streamStepDown(stream: string, context: Context, options: StepDown = {}) {
    return this.#ask<Success>(apiSubjects.streamStepDown(stream), options, context);
  }

  /** Reads one message from the stream leader. */
  getMessage(stream: string, body: object, context: Context) {
    return this.#ask<{ message?: WireMessage }>(apiSubjects.getMessage(stream), body, context);
  }

  /** Deletes one message. */
  deleteMessage(stream: string, body: { seq: number; no_erase: boolean }, context: Context) {
    return this.#ask<Success>(apiSubjects.deleteMessage(stream), body, context);
  }

  /** One page of the names of the consumers of a stream. */
  consumerNames(stream: string, context: Context, options: { offset?: number } = {}) {
    return this.#ask<Page<{ consumers: string[] | null }>>(apiSubjects.consumerNames(stream), options, context);
  }

  /** One page of the consumers of a stream. */
  listConsumers(stream: string, context: Context, options: { offset?: number } = {}) {
    return this.#ask<Page<{ consumers: Answer<ConsumerInfo>[] | null }>>(
      apiSubjects.listConsumers(stream),
      options,
      context,
    );
  }

  /** The config and the state of a consumer. */
  consumerInfo(stream: string, consumer: string, context: Context) {
    return this.#ask<ConsumerInfo>(apiSubjects.consumerInfo(stream, consumer), {}, context);
  }

  /** Creates or updates a consumer. With an empty name, the server chooses one. */
  createConsumer(stream: string, consumer: string, body: ConsumerRequest, context: Context) {
    return this.#ask<ConsumerInfo>(apiSubjects.createConsumer(stream, consumer), body, context);
  }

  /**
   * Like `createConsumer`, but appends the filter to the API subject. A user who may create consumers only for a
   * certain filter needs this form.
   */
  createFilteredConsumer(
    consumer: { name: string; filter: string | undefined },
    body: ConsumerRequest,
    context: Context,
  ) {
    const subject = apiSubjects.createConsumer(body.stream_name, consumer.name, consumer.filter);
    return this.#ask<ConsumerInfo>(subject, body, context);
  }

  /** Deletes a consumer. */
  deleteConsumer(stream: string, consumer: string, context: Context) {
    return this.#ask<Success>(apiSubjects.deleteConsumer(stream, consumer), {}, context);
  }

  /** Pauses a consumer, or resumes it if the body is empty. */
  pauseConsumer(stream: string, consumer: string, body: { pause_until?: string }, context: Context) {
    return this.#ask<{ paused: boolean; pause_until?: string }>(
      apiSubjects.pauseConsumer(stream, consumer),
      body,
      context,
    );
  }

  /** Resets a consumer's delivery position, to the stream sequence `seq` if one is given. */
  resetConsumer(stream: string, consumer: string, body: { seq?: number }, context: Context) {
    return this.#ask<ConsumerInfo & { reset_seq?: number }>(apiSubjects.resetConsumer(stream, consumer), body, context);
  }

  /** Releases the pinned client of a priority group. */
  unpinConsumer(stream: string, consumer: string, body: { group: string }, context: Context) {
    return this.#ask<object>(apiSubjects.unpinConsumer(stream, consumer), body, context);
  }

  /** Asks the leader of a consumer to step down. */
  consumerStepDown(stream: string, consumer: string, context: Context, options: StepDown = {}) {
    return this.#ask<Success>(apiSubjects.consumerStepDown(stream, consumer), options, context);
  }

  #ask<Known>(subject: string, body: object, context: Context): Promise<Answer<Known>> {
    return this.#request(subject, body, context) as Promise<Answer<Known>>;
  }
}
