import { randomUUID } from 'node:crypto';
import { commandError } from '#basics/errors/command-errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import type { Target } from '#features/target/service/target.ts';
import { nodeOfConnection, openTaskConnection } from '#features/target/service/task-connection.ts';
import { WatchedSessions } from '#features/target/service/watched-sessions.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { live as livePart } from '../../contract/live.ts';
import { messageError } from '../../model/errors.ts';
import { type LiveFilter, type LiveSource, type LiveSourceState } from '../../model/live.ts';
import type { SchemaRegistry } from '../payload/schema/schema-registry.ts';
import { LiveSession } from './live-session.ts';
import { queueGroupsSource } from './queue-groups.ts';

/** The maximum number of live sessions. It is low because each session can use 128 MB of memory. */
const MAX_SESSIONS = 4;
/** A session is closed once no window has watched it for this long. */
const UNWATCHED_MS = 10 * 60_000;

/**
 * Manages the live sessions of all windows. A session subscribes to subjects or streams, and buffers the messages that
 * arrive.
 */
export class LiveService {
  readonly served: Served<typeof livePart>;
  readonly #target: Target;
  readonly #schemas: () => SchemaRegistry;
  readonly #sessions: WatchedSessions<LiveSession>;

  constructor(target: Target, schemas: () => SchemaRegistry) {
    this.#schemas = schemas;
    this.#target = target;
    this.#sessions = new WatchedSessions({
      target,
      unwatchedMs: UNWATCHED_MS,
      unknown: () => messageError('live-session-unknown', {}),
    });
    this.served = this.#serve();
  }

  /** The sources of all sessions, each with its message counts. */
  get listening(): LiveSourceState[] {
    return this.#sessions.all.flatMap((session) => session.status.value.sources);
  }

  #serve(): Served<typeof livePart> {
    return serve(livePart, {
      'live.open': async ({ sources, watchReplies }) => {
        sources.forEach(checkSource);
        return this.#open(sources, watchReplies);
      },
      'live.close': ({ id }) => this.#sessions.close(id),
      'live.addSource': async ({ id, source }) => {
        checkSource(source);
        await this.#sessions.get(id).addSource(source);
      },
      'live.removeSource': ({ id, key }) => this.#sessions.get(id).removeSource(key),
      'live.setFilter': ({ id, filter }) => {
        checkFilter(filter);
        this.#sessions.get(id).setFilter(filter);
      },
      'live.pause': ({ id, isPaused }) => this.#sessions.get(id).pause(isPaused),
      'live.watchReplies': ({ id, isOn }) => this.#sessions.get(id).watchReplies(isOn),
      'live.clear': ({ id }) => this.#sessions.get(id).clear(),
      'live.status': ({ id }) => this.#sessions.get(id).status,
      'live.rows': ({ id, from, count }) => this.#sessions.get(id).rows(from, count, this.#schemas()),
      'live.message': ({ id, index }) => this.#sessions.get(id).message(index),
      'live.messages': ({ id, from, count }) => this.#sessions.get(id).messages(from, count, this.#schemas()),
      'live.exchanges': ({ id, count }) => this.#sessions.get(id).exchanges(count),
      'live.queueGroups': () => queueGroupsSource(this.#target),
    });
  }

  async #open(sources: readonly LiveSource[], watchReplies: boolean): Promise<{ id: string }> {
    this.#target.requireRunning();
    if (this.#sessions.all.length >= MAX_SESSIONS) await this.#closeUnwatched();
    const id = randomUUID();
    const session = new LiveSession({
      id,
      connect: (account) => openTaskConnection(this.#target, { name: 'live', account }),
      account: () => this.#target.run.account,
      nodeOf: nodeOfConnection,
      onWatched: (isWatched) => this.#sessions.watched(id, isWatched),
    });
    this.#sessions.add(id, session);
    try {
      for (const source of sources) await session.addSource(source);
      if (watchReplies) await session.watchReplies(true);
    } catch (error) {
      await this.#sessions.close(id);
      throw error;
    }
    return { id };
  }

  /**
   * Closes an unwatched session to make room for a new one.
   *
   * @throws JetlabError `not-allowed` if every session is watched by a window
   */
  async #closeUnwatched(): Promise<void> {
    const [oldest] = this.#sessions.all.filter((session) => !session.status.isWatched);
    if (oldest === undefined)
      throw commandError('not-allowed', {
        reason: `${MAX_SESSIONS} live tails are already open`,
        wayOut: 'Close one of them first.',
      });
    await this.#sessions.close(oldest.id);
  }
}

function checkSource(source: LiveSource): void {
  if (source.subject !== null) checkPattern(source.subject, 'subject');
  if (source.kind === 'core' && source.queue !== null && /[\s]/.test(source.queue.group)) {
    throw natsError('invalid-config', { field: 'queue group', reason: 'it contains a space' });
  }
}

function checkFilter({ subject }: LiveFilter): void {
  if (subject !== null) checkPattern(subject, 'filter');
}

function checkPattern(subject: string, field: string): void {
  const [problem] = checkSubject(subject);
  if (problem === undefined) return;
  const reason = describeSubjectProblem(problem).replace(/\.$/, '');
  throw natsError('invalid-config', { field, reason: `${subject}: ${reason}` });
}
