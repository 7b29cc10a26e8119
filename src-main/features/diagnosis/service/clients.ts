import { subjectMatches, subjectsCollide } from '#basics/subject/subject.ts';
import { reportedClients } from '#features/target/service/clients.ts';
import type { Target } from '#features/target/service/target.ts';
import type { Cut, Listener, Pull } from '../model/clients.ts';
import { timeOf } from '../model/format.ts';
import type { ObservedPull } from './listen.ts';

/** Whether Jetlab asks the servers for their connections. It does that only through their monitoring. */
export const asksForClients = (target: Target): boolean =>
  target.status.nodes.some((node) => target.runOrNull?.monitorOf(node));

/**
 * Lists the clients of all nodes. Returns `null` if any node does not answer, because a partial list would wrongly
 * suggest that a client does not exist.
 */
async function everywhere(target: Target, state: 'open' | 'closed') {
  const found = await Promise.all(
    target.status.nodes.map(async (node) =>
      (await reportedClients(target, node, state))?.map((client) => ({ node, ...client })),
    ),
  );
  return found.every((clients) => clients !== undefined) ? found.flat() : null;
}

/** Clients that subscribe to a subject; `null` if Jetlab cannot see them. */
export function listenersOn(target: Target, subject: string): Promise<Listener[] | null> {
  return subscriptions(target, (pattern) => subjectMatches(subject, pattern));
}

/** The user's clients that subscribe to any part of these subjects; `null` if Jetlab cannot see them. */
export async function subscribersOf(target: Target, subjects: readonly string[]): Promise<Listener[] | null> {
  const all = await subscriptions(target, (pattern) => subjects.some((subject) => subjectsCollide(subject, pattern)));
  return all?.filter(({ name }) => !name?.startsWith('jetlab-')) ?? null;
}

async function subscriptions(target: Target, isWanted: (pattern: string) => boolean): Promise<Listener[] | null> {
  const clients = asksForClients(target) ? await everywhere(target, 'open') : null;
  if (clients === null) return null;
  return clients.flatMap(({ node, cid, name, pending_bytes: pendingBytes, ...client }) =>
    client.subscriptions_list_detail
      .filter((item) => isWanted(item.subject))
      .map(({ subject: to, qgroup, msgs }) => ({
        node,
        cid,
        name,
        pendingBytes,
        messages: msgs,
        subject: to,
        queue: qgroup ?? null,
        ...(client.kind === 'Leafnode' && { name: `the leaf node ${name ?? ''}`.trim(), isLeaf: true as const }),
      })),
  );
}

/** Connections that were closed because the client read too slowly, oldest first; `null` if Jetlab cannot see them. */
export async function cutClients(target: Target): Promise<Cut[] | null> {
  const clients = asksForClients(target) ? await everywhere(target, 'closed') : null;
  if (clients === null) return null;
  return clients
    .filter(({ reason }) => reason.startsWith('Slow Consumer'))
    .map(({ node, cid, name, reason, stop, subscriptions_list_detail: subscriptions }) => ({
      node,
      cid,
      name,
      reason,
      at: timeOf(stop) ?? 0,
      subjects: subscriptions.map(({ subject }) => subject),
    }))
    .toSorted((a, b) => a.at - b.at);
}

/** Adds to each pull request the client that sent it, found by its reply inbox. */
export async function namedPulls(target: Target, pulls: readonly ObservedPull[]): Promise<Pull[]> {
  const clients = pulls.length > 0 && asksForClients(target) ? await everywhere(target, 'open') : [];
  return pulls.map(({ reply, body }) => {
    const client = clients?.find(({ subscriptions_list_detail: all }) =>
      all.some(({ subject }) => subject.startsWith('_INBOX') && subjectMatches(reply, subject)),
    );
    return {
      client: client === undefined ? null : { node: client.node, cid: client.cid, name: client.name },
      batch: body.batch,
      expires: body.expires === null ? null : body.expires / 1e6,
      maxBytes: body.max_bytes,
      noWait: body.no_wait,
      group: body.group,
      minPending: body.min_pending,
      minAckPending: body.min_ack_pending,
    };
  });
}
