import { clientsOf, type Client } from '#features/target/service/clients.ts';
import type { Target } from '#features/target/service/target.ts';
import type { NameUser } from '../../model/rename/rename.ts';

type ClientOn = Client & { node: string };

/**
 * Matches the names of Jetlab's internal connections. The connections of its load generator and simulated clients do
 * not match, because they count as applications.
 */
const OWN = /^jetlab-(?!load|simulation|experiment|rehearsal)/;

/**
 * Returns the clients that subscribe to a subject for which `matters` is true; `null` if Jetlab's login is not
 * permitted to list clients.
 */
export async function subscribersOf(target: Target, matters: (subject: string) => boolean): Promise<NameUser[] | null> {
  const clients = await clientsEverywhere(target);
  return (
    clients?.flatMap(({ node, cid, name, subscriptions_list_detail: subscriptions }) =>
      subscriptions
        .filter(({ subject }) => !subject.startsWith('_INBOX') && !subject.startsWith('$') && matters(subject))
        .map(({ subject, qgroup, msgs }) => ({
          does: 'subscribes' as const,
          client: name,
          node,
          cid,
          subject,
          queue: qgroup ?? null,
          messages: msgs,
        })),
    ) ?? null
  );
}

/**
 * Watches the lab's client links for `forMs`, and returns the clients that published, with their subjects. Returns
 * `null` for remote servers, which do not report publishers. Also returns `null` if the lab has an MQTT client,
 * because the links cannot parse that protocol.
 */
export async function publishersOf(
  target: Target,
  forMs: number,
  matters: (subject: string) => boolean,
): Promise<NameUser[] | null> {
  const observed = (await target.runOrNull?.hearPublishes?.(forMs)) ?? null;
  if (observed === null) return null;
  const connected = (await clientsEverywhere(target)) ?? [];
  if (connected.some(({ type }) => type === 'mqtt')) return null;
  const wanted = observed.filter(
    ({ subject }) => !subject.startsWith('$') && !subject.startsWith('_') && matters(subject),
  );
  const clients = new Map(connected.map((on) => [`client-${on.node} ${on.port}`, on]));
  return wanted.map(({ link, port, subject, messages }) => {
    const client = clients.get(`${link} ${port}`);
    return {
      does: 'publishes' as const,
      client: client?.name ?? null,
      cid: client?.cid ?? 0,
      node: link.slice('client-'.length),
      subject,
      queue: null,
      messages,
    };
  });
}

/**
 * Merges a client's entries whose subjects differ only in tokens that contain a digit. The merged subject has `*` for
 * those tokens, as in `orders.*.created`.
 */
export function withoutIds(users: readonly NameUser[]): NameUser[] {
  const merged = new Map<string, NameUser>();
  for (const user of users) {
    const subject = user.subject.replaceAll(/[^.]*\d[^.]*/g, '*');
    const key = `${user.node} ${user.cid} ${subject}`;
    const before = merged.get(key);
    merged.set(key, before === undefined ? user : { ...before, subject, messages: before.messages + user.messages });
  }
  return [...merged.values()];
}

async function clientsEverywhere(target: Target): Promise<ClientOn[] | null> {
  const run = target.runOrNull;
  const nodes = target.status.nodes.filter((node) => run?.monitorOf(node));
  if (nodes.length === 0) return null;
  const found = await Promise.all(
    nodes.map(async (node) => (await clientsOf(target, node)).map((client) => ({ ...client, node }))),
  );
  return found.flat().filter(({ name }) => name === null || !OWN.test(name));
}
