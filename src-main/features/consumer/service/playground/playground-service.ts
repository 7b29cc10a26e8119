import { randomUUID } from 'node:crypto';
import { commandError } from '#basics/errors/command-errors.ts';
import type { Target } from '#features/target/service/target.ts';
import { openTaskConnection } from '#features/target/service/task-connection.ts';
import { WatchedSessions } from '#features/target/service/watched-sessions.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { playground as playgroundPart } from '../../contract/playground.ts';
import { consumerError } from '../../model/errors.ts';
import { type PlaygroundState } from '../../model/playground.ts';
import { consumerFacts } from './consumer-facts.ts';
import { PlaygroundSession } from './playground-session.ts';

const MAX_SESSIONS = 8;
const UNWATCHED_MS = 60_000;

/** The playground: sessions in which a user receives and acks a consumer's messages by hand. */
export class PlaygroundService {
  readonly served: Served<typeof playgroundPart>;
  readonly #target: Target;
  readonly #sessions: WatchedSessions<PlaygroundSession>;

  constructor(target: Target) {
    this.#target = target;
    this.#sessions = new WatchedSessions({
      target,
      unwatchedMs: UNWATCHED_MS,
      unknown: () => consumerError('playground-unknown', {}),
    });
    this.served = serve(playgroundPart, {
      'playground.open': ({ stream, consumer }) => this.#open(stream, consumer),
      'playground.close': ({ id }) => this.#sessions.close(id),
      'playground.state': ({ id }) => this.#sessions.get(id).state,
      'playground.pull': ({ id, ...asked }) => this.#sessions.get(id).pull(asked),
      'playground.answer': ({ id, delivery, answer }) => this.#sessions.get(id).answer(delivery, answer),
    });
  }

  /** The state of each open playground session. */
  get open(): PlaygroundState[] {
    return this.#sessions.all.map((session) => session.state.value);
  }

  async #open(stream: string, consumer: string): Promise<{ id: string }> {
    const { account } = this.#target.run;
    if (this.#sessions.all.length >= MAX_SESSIONS) {
      throw commandError('not-allowed', {
        reason: `you already have ${MAX_SESSIONS} consumers open`,
        wayOut: 'Close one of them first.',
      });
    }
    const { config } = await consumerFacts(account, stream, consumer);
    const connection = await openTaskConnection(this.#target, { name: 'playground' });
    const id = randomUUID();
    const session = new PlaygroundSession({
      id,
      stream,
      consumer,
      config,
      connection,
      readFigures: async () => (await consumerFacts(this.#target.run.account, stream, consumer)).figures,
      onWatched: (isWatched) => this.#sessions.watched(id, isWatched),
    });
    await connection.flush();
    this.#sessions.add(id, session);
    return { id };
  }
}
