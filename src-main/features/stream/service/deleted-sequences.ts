import type { AccountSession } from '#platform/nats/account-session.ts';

/** Lists the sequences that are deleted inside a stream. The list can be long: check `state.deleted` first. */
export async function deletedSequences(account: AccountSession, stream: string): Promise<number[] | null> {
  const context = { request: `the deleted sequences of ${stream}`, stream, timeoutMs: 10_000 };
  return (await account.api.streamInfo(stream, context, { deleted_details: true })).state.deleted ?? null;
}
