import { as } from '../../remarks/wording.ts';

/** The remarks on JSON configurations, and on the responses and backups that hold them. */
export const JSON_CONFIG_REMARKS = {
  'partial-list-response': as.missing('The list has {total} entries, and the file has {count} of them.'),
  'offline-in-response': as.missing('The list has no configuration of {names}.'),
  'counted-consumers': as.missing('{stream} counts {consumers} that the file lacks.'),
  'jsz-without-consumers': as.missing(
    '{stream} has {consumers}, which the file lacks. Ask /jsz with consumers=true&config=true.',
  ),
  'jsz-without-config': as.missing('The file has no config of {stream}.'),
  'jsz-of-some-nodes': as.missing(
    'This is /jsz of {nodes} of a cluster. Streams and consumers without a replica there are missing. Create the design from the cluster to get all of them.',
  ),
  'jsz-joined-accounts': as.assumed(
    'The design has the streams of the accounts {accounts} in one account. Take one alone to keep them apart.',
  ),
  'jsz-account-name': as.changed('The design has the streams of the account {account} without its name.'),
  'jsz-other-account': as.missing('The design has the stream {stream} of {account}.'),
  'consumers-in-archive': as.missing(
    'The backup counts {consumers} of {stream} that the design lacks. Only its archive has the consumers, and Jetlab could not read it. Import the whole folder of the backup. If its archive is larger than 5 MB, restore the backup in the lab and create the design from the cluster.',
  ),

  'consumers-in-json': as.missing('consumers of {stream}. They are inside its configuration.'),
  'json-state': as.ignored('Jetlab took the configurations, and left out what is beside them: {keys}.'),
  'json-nameless-stream': as.assumed(
    'Jetlab found no name in the configuration, so it calls the stream {name}, after the file.',
  ),
  'json-streamless-consumer': as.assumed('Jetlab finds no name for the stream of the consumer, and calls it {stream}.'),
  'json-as-stream': as.guessed('Jetlab takes {name} as a stream, because it has subjects.'),
  'json-without-acks': as.guessed('{consumer} sets no ack_policy. The server then uses none, and so does the design.'),
  'json-other-name': as.ignored('The name {name} differs from the durable_name, which counts.'),
  'json-key-case': as.changed('{key} became {field}.'),
  'json-key-alias': as.changed('{key} became {field}. The server and the nats command do not know {key}.'),
};
