import { z } from 'zod';
import { count, listOf, recordOf, text, textOrNull } from './lenient.ts';

/** A gateway or leaf connection. `port` is the port at the remote end. */
const Connection = z.object({ name: text, rtt: textOrNull, port: count });
const Remote = z.object({ connection: Connection.catch({ name: '', rtt: null, port: 0 }) });

/** `/gatewayz`: the connections to other clusters, by the name of the cluster. */
export const Gatewayz = z.object({
  name: text,
  outbound_gateways: recordOf(Remote),
  inbound_gateways: recordOf(listOf(Remote)),
});
export type Gatewayz = z.infer<typeof Gatewayz>;

/** `/leafz`: the connections to leaf nodes, in both directions. */
export const Leafz = z.object({ leafs: listOf(Connection.extend({ account: text })) });
export type Leafz = z.infer<typeof Leafz>;
