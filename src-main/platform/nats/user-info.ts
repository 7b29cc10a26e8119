import { PermissionViolationError, type NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';
import type { Permissions } from '#basics/subject/permission.ts';

/** The server reports `allow_responses` as `responses`, with its limits. */
const Reported = z
  .custom<Permissions & { responses?: unknown }>()
  .transform(({ responses, ...lists }): Permissions => ({
    ...lists,
    ...(Boolean(responses) && { allowResponses: true }),
  }));

const Answer = z.object({
  server: z.object({ id: z.string() }),
  data: z.object({ user: z.string(), account: z.string(), permissions: Reported.optional() }),
});
export type UserInfo = z.infer<typeof Answer>['data'];

const ANSWER_MS = 2_000;

/**
 * The user-info request of each connection, kept while it is in flight or if it was denied. A denied request is not
 * repeated, because each denial is an error in the server's log.
 */
const asked = new WeakMap<NatsConnection, Promise<UserInfo | null>>();

/**
 * The user, account and permissions of a connection; `null` if its server does not report them (before 2.10). Only the
 * answer of the connection's own server is used: servers behind a leaf connection answer too, with their own account.
 */
export function userInfo(connection: NatsConnection, withinMs = ANSWER_MS): Promise<UserInfo | null> {
  const answer =
    asked.get(connection) ??
    ask(connection, withinMs).then(
      (user) => {
        asked.delete(connection);
        return user;
      },
      (error: unknown) => {
        if (!isDenial(error)) asked.delete(connection);
        return null;
      },
    );
  asked.set(connection, answer);
  return answer;
}

function isDenial(error: unknown): boolean {
  return error instanceof Error && (error instanceof PermissionViolationError || isDenial(error.cause));
}

async function ask(connection: NatsConnection, withinMs: number): Promise<UserInfo | null> {
  const own = connection.info?.server_id;
  const options = { strategy: 'timer', maxWait: withinMs } as const;
  for await (const message of await connection.requestMany('$SYS.REQ.USER.INFO', '', options)) {
    const answer = Answer.safeParse(message.data.length === 0 ? null : message.json()).data;
    if (answer?.server.id === own) return answer?.data ?? null;
  }
  return null;
}
