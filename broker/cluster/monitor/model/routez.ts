import { z } from 'zod';
import { count, flag, listOf, text, textOrNull } from './lenient.ts';

/**
 * `/routez`: the TCP connections to other servers of the cluster. With route pooling, two servers have several
 * connections between them.
 */
export const Routez = z.object({
  server_id: text,
  server_name: text,
  routes: listOf(
    z.object({
      rid: count,
      remote_id: text,
      remote_name: textOrNull,
      did_solicit: flag,
      is_configured: flag,
      ip: text,
      port: count,
      /** The round-trip time as a Go duration: "74µs". */
      rtt: textOrNull,
      uptime: textOrNull,
      pending_size: count,
      in_msgs: count,
      out_msgs: count,
      in_bytes: count,
      out_bytes: count,
    }),
  ),
});
export type Routez = z.infer<typeof Routez>;
