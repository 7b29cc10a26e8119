/** An option of `nats-server.conf` that a user can add to the configuration that Jetlab generates. */
export interface ServerOption {
  name: string;
  /** An example of a valid value. If the option is a block, `inside` lists the options within it. */
  sample: string;
  doc: string;
  inside?: readonly ServerOption[];
}

const option = (name: string, sample: string, doc: string): ServerOption => ({ name, sample, doc });
const block = (name: string, doc: string, inside: readonly ServerOption[]): ServerOption => {
  return { name, sample: '{ … }', doc, inside };
};

const port = option('port', '9{node}00', 'The port. {node} gives each node its own.');
const listen = option('listen', '"127.0.0.1:9{node}00"', 'Address and port in one value.');
const noAuthUser = option('no_auth_user', 'lab', 'The user of clients that give no credentials.');
const compression = option(
  'compression',
  's2_auto',
  'How the connection is compressed: off, s2_auto, s2_fast, s2_best.',
);
const writeDeadline = option('write_deadline', '10s', 'How long a write may wait before the connection is closed.');

const tls = block('tls', 'Encryption of the connections.', [
  option('cert_file', '"server.pem"', 'The certificate of the server.'),
  option('key_file', '"server-key.pem"', 'The key of the certificate.'),
  option('ca_file', '"ca.pem"', 'The authority that signed the certificates of clients.'),
  option('verify', 'true', 'Clients need a certificate too.'),
  option('timeout', '2', 'Seconds for the handshake.'),
  option('min_version', '"1.3"', 'The oldest version of TLS that is accepted.'),
]);

/**
 * The server options that a user can add, in the order of the server's own parser (`server/opts.go`). A server test
 * passes all of them to nats-server.
 */
export const SERVER_OPTIONS: readonly ServerOption[] = [
  option('max_payload', '2MB', 'The largest message that a client may publish. 1 MB without it.'),
  option('max_pending', '64MB', 'How many bytes may wait for a slow client.'),
  option('max_connections', '1000', 'How many clients may connect.'),
  option('max_subscriptions', '1000', 'How many subscriptions a client may have.'),
  option('max_sub_tokens', '16', 'How many tokens the subject of a subscription may have.'),
  option('max_control_line', '4KB', 'The longest line of the protocol, which contains subject and reply subject.'),
  option('max_traced_msg_len', '100', 'How many bytes of a message appear in a trace.'),
  option('max_closed_clients', '10000', 'How many closed connections /connz remembers.'),
  option('ping_interval', '"2m"', 'How often the server checks a silent client.'),
  option('ping_max', '2', 'How many pings may stay without an answer.'),
  writeDeadline,
  option('debug', 'true', 'Writes debug lines to the log.'),
  option('trace', 'true', 'Writes each protocol message to the log.'),
  option('trace_verbose', 'true', 'Traces the system account too.'),
  option('trace_headers', 'true', 'Traces the headers of messages, but not their payload.'),
  option('logtime', 'true', 'Whether lines of the log have a time.'),
  option('connect_error_reports', '3600', 'Logs each so-many-th failed attempt to connect to another server.'),
  option('reconnect_error_reports', '1', 'The same after a connection was lost.'),
  option('disable_sublist_cache', 'true', 'Finds the subscribers of each message anew.'),
  option('no_fast_producer_stall', 'true', 'Drops messages for a slow consumer instead of slowing its producer.'),
  option('no_header_support', 'false', 'Refuses messages with headers. JetStream needs them.'),
  option('prof_port', '6{node}60', 'The port for profiles of Go.'),
  block('websocket', 'Clients in browsers.', [
    port,
    listen,
    option('no_tls', 'true', 'Without encryption. The server asks for this line if there is no tls.'),
    tls,
    option('same_origin', 'true', 'Only pages from this host may connect.'),
    option('allowed_origins', '["http://localhost:3000"]', 'Pages from these origins may connect.'),
    option('compression', 'true', 'Lets browsers compress messages.'),
    option('handshake_timeout', '"2s"', 'How long the first request may take.'),
    noAuthUser,
  ]),
  block('mqtt', 'Clients with MQTT 3.1.1.', [
    port,
    listen,
    tls,
    option('ack_wait', '"30s"', 'When a message with QoS 1 or 2 is sent again.'),
    option('max_ack_pending', '100', 'How many messages may wait for an ack of a session.'),
    option('stream_replicas', '3', 'Replicas of the streams that hold sessions and retained messages.'),
    option('reject_qos2_publish', 'true', 'Closes clients that publish with QoS 2.'),
    option('downgrade_qos2_subscribe', 'true', 'Gives subscribers QoS 1 instead of 2.'),
    noAuthUser,
  ]),
  block('leafnodes', 'Servers that extend this cluster.', [
    port,
    listen,
    option('no_advertise', 'true', 'Leaf nodes learn no other addresses than the configured one.'),
    option('reconnect', '"1s"', 'How long to wait between attempts to connect.'),
    compression,
    tls,
    block('remotes', 'The servers to connect to.', [
      option('urls', '["nats-leaf://127.0.0.1:7422"]', 'Their addresses.'),
      option('account', 'LAB', 'The local account that the connection belongs to.'),
      option('credentials', '"edge.creds"', 'The file with the login.'),
      option('deny_imports', '["private.>"]', 'Subjects that do not come in.'),
      option('deny_exports', '["private.>"]', 'Subjects that do not go out.'),
      compression,
      tls,
    ]),
  ]),
];
