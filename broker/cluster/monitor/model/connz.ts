import { z } from 'zod';
import { count, countOrNull, listOf, text, textOrNull } from './lenient.ts';

/** `/connz?auth=1`: client connections, without routes. With `auth=1` the answer has the `account`. */
export const Connz = z.object({
  server_id: text,
  num_connections: count,
  total: count,
  connections: listOf(
    z.object({
      cid: count,
      kind: textOrNull,
      type: textOrNull,
      ip: text,
      port: count,
      name: textOrNull,
      /** The client id of an MQTT client. MQTT clients have no `name`. */
      mqtt_client: textOrNull,
      lang: textOrNull,
      version: textOrNull,
      account: textOrNull,
      authorized_user: textOrNull,
      start: text,
      rtt: textOrNull,
      uptime: textOrNull,
      idle: textOrNull,
      pending_bytes: countOrNull,
      in_msgs: countOrNull,
      out_msgs: countOrNull,
      in_bytes: countOrNull,
      out_bytes: countOrNull,
      subscriptions: countOrNull,
      /** Why and when the server closed the connection; missing while it is open. */
      reason: textOrNull,
      stop: textOrNull,
    }),
  ),
});
export type Connz = z.infer<typeof Connz>;
