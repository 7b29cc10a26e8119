import { z } from 'zod';
import type { Target } from './target.ts';

/** `/connz?subs=detail`: client connections with their subscriptions. */
const Clients = z.object({
  connections: z
    .array(
      z.object({
        cid: z.number().catch(0),
        port: z.number().catch(0),
        name: z.string().nullable().catch(null),
        /** `Client`, or `Leafnode` for the connection of a leaf node. */
        kind: z.string().catch('Client'),
        /** `nats`, `websocket` or `mqtt`. */
        type: z.string().catch('nats'),
        pending_bytes: z.number().catch(0),
        /** The reason why a closed connection was closed. */
        reason: z.string().catch(''),
        stop: z.string().catch(''),
        subscriptions_list_detail: z
          .array(
            z.object({
              subject: z.string(),
              qgroup: z.string().optional(),
              sid: z.string().catch(''),
              msgs: z.number().catch(0),
            }),
          )
          .catch([]),
      }),
    )
    .catch([]),
});
export type Client = z.infer<typeof Clients>['connections'][number];

/** Returns the open or the closed client connections of a node; empty if the node does not answer. */
export async function clientsOf(
  target: Pick<Target, 'runOrNull'>,
  node: string,
  state: 'open' | 'closed' = 'open',
): Promise<Client[]> {
  return (await reportedClients(target, node, state)) ?? [];
}

/** Like `clientsOf`, but `null` if the node was asked and did not answer. */
export async function reportedClients(
  target: Pick<Target, 'runOrNull'>,
  node: string,
  state: 'open' | 'closed',
): Promise<Client[] | null> {
  const monitor = target.runOrNull?.monitorOf(node);
  if (!monitor) return [];
  return Clients.safeParse(await monitor.subscriptions(state).catch(() => null)).data?.connections ?? null;
}
