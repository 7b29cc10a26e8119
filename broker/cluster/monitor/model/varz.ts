import { z } from 'zod';
import { count, flag, orNull, text, textOrNull } from './lenient.ts';

/** Where a listener is open. The port is 0 if it is off. */
const Address = z.object({ host: text, port: count });

/** `/varz`: general state of the server. Sizes such as `mem` are in bytes, and `cpu` is in percent of one core. */
export const Varz = z.object({
  server_id: text,
  server_name: text,
  version: text,
  /** When the server started, as an RFC 3339 time. */
  start: text,
  now: text,
  cpu: count,
  mem: count,
  cores: count,
  connections: count,
  total_connections: count,
  routes: count,
  leafnodes: count,
  in_msgs: count,
  out_msgs: count,
  in_bytes: count,
  out_bytes: count,
  /** Traffic of clients only, without routes; 0 for servers that do not report it (before 2.11). */
  in_client_msgs: count,
  out_client_msgs: count,
  slow_consumers: count,
  stale_connections: count,
  subscriptions: count,
  lame_duck_mode: flag,
  /** The address or host name that clients connect to. */
  host: text,
  port: count,
  http_host: text,
  http_port: count,
  https_port: count,
  auth_required: flag,
  max_connections: count,
  /** Bytes that may wait for one client before the server closes its connection. */
  max_pending: count,
  tls_required: flag,
  /** When the TLS certificate expires, as an RFC 3339 time. Missing without TLS, and before 2.12. */
  tls_cert_not_after: textOrNull,
  cluster: orNull(z.object({ name: text, addr: text, cluster_port: count, tls_cert_not_after: textOrNull })),
  gateway: orNull(Address.extend({ name: text, tls_cert_not_after: textOrNull })),
  leaf: orNull(Address.extend({ tls_cert_not_after: textOrNull })),
  mqtt: orNull(Address),
  websocket: orNull(Address),
  /**
   * `/varz` also has the JetStream `config`, but Jetlab reads it from `/jsz`. A server that answered its first `/varz`
   * request before JetStream was on never reports the config in `/varz` (`server/monitor.go`, HandleVarz).
   */
  jetstream: orNull(z.object({ stats: orNull(z.object({ memory: count, storage: count, ha_assets: count })) })),
});
export type Varz = z.infer<typeof Varz>;
