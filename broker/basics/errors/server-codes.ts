/**
 * Maps the server's error codes (`server/errors.json` of nats-server 2.15) to the configuration field that is wrong,
 * and to advice for the user. Codes that get a Jetlab error of their own are in `server-errors.ts`.
 */
interface Invalid {
  /** The configuration field that is wrong. If left out, FIELD_LABELS finds the field in the server's description. */
  field?: string;
  advice?: string;
}

const ONE_OF_TWO = 'You cannot use both. Remove one of them. Nothing was changed.';
const NOT_UPDATABLE =
  'Some fields of a consumer never change. To change one, create a new consumer and delete this one. Nothing was changed.';

export const INVALID_CONFIG: Record<number, Invalid> = {
  // Requests and streams
  10003: {
    advice:
      'The server does not know this request, or its fields do not fit together. An older server may not support it.',
  },
  10025: {
    advice:
      'The server does not know this field, or the value has the wrong type. Older servers do not know newer fields.',
  },
  10030: { field: 'max_msg_size', advice: 'The origin allows larger messages. Raise max_msg_size, or remove it.' },
  10031: { field: 'sources', advice: ONE_OF_TWO },
  10034: { field: 'subjects', advice: 'A mirror has the subjects of its origin. Remove the subjects.' },
  10046: { field: 'max_msg_size', advice: 'A source allows larger messages. Raise max_msg_size, or remove it.' },
  10049: { field: 'name' },
  10052: {},
  10053: { advice: 'The account or the server has reached a limit. Ask for less, or raise the limit.' },
  10055: {
    field: 'mirror',
    advice: 'You cannot change a mirror. You can remove the mirror setting; the stream is then independent.',
  },
  10056: { field: 'name' },
  10074: { field: 'num_replicas', advice: 'A single server can have only one replica. Use a cluster for more.' },
  10128: { field: 'name' },
  10133: { field: 'num_replicas' },
  10140: { field: 'sources', advice: 'A source is listed twice with the same filter. Remove one of them.' },
  10141: { field: 'sources' },
  10142: { field: 'mirror' },
  10143: { field: 'first_seq', advice: 'A mirror has the sequences of its origin. Remove first_seq.' },
  10144: { field: 'sources', advice: 'A transform already filters by its source subject. Remove the filter.' },
  10145: { field: 'sources' },
  10146: { field: 'sources' },
  10147: { field: 'sources', advice: 'Two transforms match the same subjects. Make one of them narrower.' },
  10150: { field: 'mirror', advice: 'A transform already filters by its source subject. Remove the filter.' },
  10151: { field: 'mirror' },
  10152: { field: 'mirror', advice: 'Two transforms match the same subjects. Make one of them narrower.' },
  10154: { field: 'mirror' },
  10155: { field: 'subject_transform' },
  10156: {
    field: 'subject_transform',
    advice: 'In the destination, {{wildcard(1)}} stands for the token that the first * matched.',
  },
  10157: {
    advice:
      'Without pedantic mode the server would change this value silently. Write the value that the message names.',
  },
  10173: { field: 'allow_msg_counter', advice: ONE_OF_TWO },
  10186: { field: 'allow_msg_schedules', advice: ONE_OF_TWO },
  10187: { field: 'allow_msg_schedules', advice: ONE_OF_TWO },
  10198: { field: 'allow_atomic', advice: ONE_OF_TWO },
  10209: { field: 'allow_batched', advice: ONE_OF_TWO },
  10213: { field: 'mirror' },
  10214: { field: 'mirror', advice: 'The consumer of a mirror needs the ack policy flow_control.' },
  10215: { field: 'sources' },
  10216: { field: 'sources' },
  10217: { field: 'sources', advice: 'The consumer of a source needs the ack policy flow_control.' },
  // Consumers
  10012: { advice: NOT_UPDATABLE },
  10017: { field: 'durable_name' },
  10079: { field: 'deliver_subject', advice: 'Write a subject without * or >.' },
  10080: { field: 'max_waiting', advice: 'This works only for pull consumers. Remove max_waiting.' },
  10081: {
    field: 'deliver_subject',
    advice: 'The stream would store the delivered messages again. Choose a subject that no stream has.',
  },
  10082: {
    field: 'max_ack_pending',
    advice: 'Without acks there are no pending messages. Remove max_ack_pending, or choose another ack policy.',
  },
  10083: { field: 'idle_heartbeat' },
  10084: { field: 'ack_policy', advice: 'A work queue deletes messages when they are acked. Choose explicit acks.' },
  10085: { field: 'durable_name', advice: 'Give the consumer a durable name.' },
  10086: { field: 'rate_limit_bps', advice: 'This works only for push consumers. Remove rate_limit_bps.' },
  10087: { field: 'max_waiting' },
  10088: { field: 'idle_heartbeat', advice: 'This works only for push consumers. Remove idle_heartbeat.' },
  10089: { field: 'flow_control', advice: 'This works only for push consumers. Remove flow_control.' },
  10094: {
    field: 'deliver_policy',
    advice:
      'by_start_sequence needs opt_start_seq, by_start_time needs opt_start_time, last_per_subject needs a filter. Other policies need none of them.',
  },
  10095: { field: 'sample_freq', advice: 'Write a percentage, for example 50%.' },
  10098: { field: 'ack_policy', advice: 'A work queue deletes messages when they are acked. Choose explicit acks.' },
  10099: {
    field: 'filter_subject',
    advice:
      'A work queue can have only one consumer without a filter. Give each consumer its own filter. For several workers, use one consumer: they all pull from it, and each message goes to one of them.',
  },
  10100: {
    field: 'filter_subject',
    advice:
      'Another consumer of this work queue already has these subjects. Choose a filter that does not overlap. For several workers, use one consumer: they all pull from it, and each message goes to one of them.',
  },
  10101: {
    field: 'deliver_policy',
    advice: 'A consumer of a work queue must start with all messages. Choose the deliver policy all.',
  },
  10107: { field: 'description' },
  10108: { field: 'flow_control', advice: 'Flow control needs a heartbeat. Set idle_heartbeat.' },
  10112: { field: 'deliver_subject' },
  10114: { field: 'max_batch' },
  10115: { field: 'max_expires', advice: 'Choose 1 ms or more.' },
  10116: {
    field: 'backoff',
    advice: 'max_deliver must be greater than the number of backoff times. Raise it, or remove some times.',
  },
  10113: { field: 'max_bytes', advice: 'The account requires a size limit. Give the stream or bucket a max_bytes.' },
  10122: { field: 'max_bytes', advice: 'The account limits the size of each stream. Choose a smaller max_bytes.' },
  10121: {
    field: 'max_ack_pending',
    advice: 'The stream, the account or the server has a lower limit. Choose a smaller number.',
  },
  10125: { field: 'max_batch' },
  10126: { field: 'num_replicas', advice: 'A consumer cannot have more replicas than its stream.' },
  10131: { field: 'filter_subject' },
  10132: { field: 'name', advice: 'Write the same name in both fields, or remove one of them.' },
  10134: {
    field: 'num_replicas',
    advice:
      'On a work queue or an interest stream, a consumer has as many replicas as the stream. Remove num_replicas.',
  },
  10135: { field: 'metadata' },
  10136: { field: 'filter_subjects', advice: ONE_OF_TWO },
  10138: { field: 'filter_subjects', advice: 'Two filters match the same messages. Remove the narrower filter.' },
  10139: { field: 'filter_subjects', advice: 'Remove the empty filter.' },
  10153: {
    field: 'inactive_threshold',
    advice: 'The stream has a lower limit for its consumers. Choose a shorter time.',
  },
  10159: { field: 'priority_groups', advice: 'A priority policy needs a priority group. Add one.' },
  10160: { field: 'priority_groups' },
  10161: { field: 'priority_groups' },
  10162: { field: 'priority_groups', advice: 'Use at most 16 characters from A-Z a-z 0-9 - _ / =' },
  10178: { field: 'priority_policy', advice: 'Priorities work only for pull consumers.' },
  10183: { field: 'ack_wait' },
  10184: { field: 'backoff' },
  10196: { field: 'priority_groups', advice: 'Choose a priority policy, or remove the groups.' },
  10197: { field: 'priority_timeout', advice: 'Choose the priority policy pinned_client, or remove the pin timeout.' },
  10218: {
    field: 'ack_policy',
    advice: 'The ack policy flow_control works only for push consumers. Set a deliver subject.',
  },
  10219: { field: 'flow_control' },
  10220: { field: 'max_ack_pending' },
  10221: { field: 'ack_wait' },
  10222: { field: 'max_deliver' },
};

export const FIELD_LABELS: [RegExp, string][] = [
  [/replica/i, 'num_replicas'],
  [/duplicate[s]? window/i, 'duplicate_window'],
  [/discard new per subject/i, 'discard_new_per_subject'],
  [/subject delete marker/i, 'subject_delete_marker_ttl'],
  [/counter/i, 'allow_msg_counter'],
  [/schedul/i, 'allow_msg_schedules'],
  [/message TTL/i, 'allow_msg_ttl'],
  [/persist mode/i, 'persist_mode'],
  [/republish/i, 'republish'],
  [/seal/i, 'sealed'],
  [/deny message deletes/i, 'deny_delete'],
  [/deny purge|purge permission/i, 'deny_purge'],
  [/placement|preferred server/i, 'placement'],
  [/mirror/i, 'mirror'],
  [/cycle/i, 'sources'],
  [/description/i, 'description'],
  [/metadata/i, 'metadata'],
  [/compression/i, 'compression'],
  [/max[_ ]?age|age needs/i, 'max_age'],
  [/max[_ ]?bytes/i, 'max_bytes'],
  [/deliver policy/i, 'deliver_policy'],
  [/ack policy/i, 'ack_policy'],
  [/replay policy/i, 'replay_policy'],
  [/start sequence/i, 'opt_start_seq'],
  [/start time/i, 'opt_start_time'],
  [/heart ?beat/i, 'idle_heartbeat'],
  [/flow control/i, 'flow_control'],
  [/max waiting/i, 'max_waiting'],
  [/pull consumer|push consumer/i, 'deliver_subject'],
  [/retention|work ?queue|interest/i, 'retention'],
  [/stream name|name is|consumer name|durable name/i, 'name'],
  [/subject|overlap|wildcard/i, 'subjects'],
  [/storage/i, 'storage'],
];

/**
 * Advice for the error that no server is suitable for a stream (10005). The server gives its reasons only in the
 * error's description (`selectPeerError` in `server/jetstream_cluster.go`), and there may be several.
 */
export const PLACEMENT_ADVICE: [RegExp, string][] = [
  [
    /insufficient storage/,
    'Lower max_bytes, which reserves storage, or free storage on the nodes. A limit below what is stored can delete messages.',
  ],
  [/peer offline/, 'Start the nodes that are down, or ask for fewer replicas.'],
  [/\btags?\b/, 'Change the placement tags, or the tags of the servers.'],
];

/** Advice for the user by the server's error code, for codes that have no Jetlab error of their own. */
export const SERVER_ADVICE: Record<number, string> = {
  10037: 'The message was deleted or has expired.',
  10039: 'Connect as a user of an account that has JetStream. The system account does not.',
  10040: 'This server has no replica. Choose a server that has one.',
  10043: 'The message was deleted or has expired.',
  10054: 'Send smaller messages, or raise max_msg_size of the stream.',
  10057: 'The message is already deleted, or the stream does not allow deletes (deny_delete).',
  10060: 'Another stream stores this subject. Correct the expected stream.',
  10070: 'Another message was stored last. Read the newest message, then try again.',
  10071: 'The newest message is not the expected one. Read it, then try again.',
  10075: 'No other server can take over this replica. Each server of the cluster already has one, or is down.',
  10076: 'JetStream is off on this server. If its disk was full, free space and restart the server.',
  10109: 'You cannot change a sealed stream, and you cannot unseal it. Copy its messages to a new stream.',
  10110: 'This stream never allows a purge (deny_purge), and you cannot change that.',
  10117: 'The answer would have too many subjects. Choose a narrower subject.',
  10118:
    'Start the nodes that have this stream. If they are running, read their logs. If they were removed for good, delete the stream.',
  10119: 'Start the nodes that have this consumer. If they are running, read their logs.',
  10123: 'Change the number of replicas first, and the placement after that.',
  10124: 'The servers are already moving this stream. Wait until they finish.',
  10129: 'The servers are not moving or scaling this stream, so there is nothing to cancel.',
  10130: 'Restore under another name, or delete the existing stream first.',
  10158: 'The server is still storing a message with this id. Send it again with the same id.',
  10163: 'The stream is still storing a message on this subject. Try again in a moment.',
  10164: 'Somebody else wrote first. Read the newest message, then try again.',
  10165: 'Write a TTL of 1 s or more: whole seconds, a duration such as 90s, or never.',
  10166: 'This stream does not allow a TTL for each message. Turn on allow_msg_ttl.',
  10167: 'The stream cannot store messages this fast. Publish with acks, and wait for them.',
  10168: 'This stream has no counters. Remove the header Nats-Incr, or create a stream with allow_msg_counter.',
  10169: 'Each message to a counter needs the header Nats-Incr with a whole number, for example +1.',
  10170: 'Send messages to a counter without a body.',
  10171: 'Nats-Incr must be a whole number, for example +1. It does not work with a rollup or an expected sequence.',
  10172: 'The last message on this subject is not a counter value. Delete it, or use another subject.',
  10174: 'This stream does not allow atomic batches. Turn on allow_atomic.',
  10175: 'Each message of a batch needs the header Nats-Batch-Sequence. Start a new batch.',
  10176: 'A message of the batch is missing, or the batch took too long. Start a new batch.',
  10177: 'A batch does not allow this header. Remove it.',
  10179: 'A batch id can have at most 64 characters.',
  10185: 'This server is too old for the feature. Update nats-server.',
  10188: 'This stream does not allow scheduled messages. Turn on allow_msg_schedules.',
  10189:
    'Write @at and a time, @every and 1s or more, or a cron line with six fields. Cron and @every need nats-server 2.14.',
  10190: 'The target must be another subject of the same stream, without * or >.',
  10191: 'The TTL of a scheduled message must be 1 s or more.',
  10192: 'A schedule allows only the rollup sub. Remove the other rollup.',
  10194: 'The server cannot use the configuration of this stream. A newer nats-server may be needed.',
  10195: 'The server cannot use the configuration of this consumer. A newer nats-server may be needed.',
  10199: 'An atomic batch can have 1,000 messages, unless the server is configured otherwise. Send smaller batches.',
  10200: 'The header Nats-Batch-Commit must be 1 or eob. Start a new batch.',
  10201: 'A message id is already in the batch or in the stream. Use each id once, and start a new batch.',
  10202: 'The cluster is already adding or removing a server. Wait until this is done.',
  10203: 'The source must be another subject of the same stream, without * or >.',
  10204:
    'A reset needs the deliver_policy all, by_start_sequence or by_start_time, and cannot go before that start. Otherwise, create another consumer.',
  10205: 'This stream does not allow fast batches. Turn on allow_batched.',
  10206: 'The reply subject does not have the form of a fast batch. Publish with a client that supports fast batches.',
  10207: 'A batch id can have at most 64 characters.',
  10208: 'The server does not know this batch. Start a new one.',
  10210: 'Too many atomic batches are open. Wait until one ends.',
  10211: 'Too many fast batches are open. Wait until one ends.',
  10212: 'The server sets Nats-Scheduler and Nats-Schedule-Next. Remove both headers.',
  10223: 'Write the name of a time zone, for example Europe/Berlin.',
  10224: 'A rescue works only while the cluster has no meta leader.',
  10225: 'The stream is another one than when the consumer was created. Create the consumer again.',
  10226: 'The servers are already scaling or moving this stream. Wait until they finish.',
  10227: 'Only the server sets the header Nats-Stream-Source. Remove it.',
};

/** The server's error code for an offline stream: none of the servers that hold its replicas is running it. */
export const STREAM_OFFLINE = 10118;
/** The server's error code for an offline consumer: none of the servers that hold its replicas is running it. */
export const CONSUMER_OFFLINE = 10119;
