/** The default subject prefix of the JetStream API. For another domain, `withPrefix` replaces it. */
export const API_PREFIX = '$JS.API';

/**
 * The subjects of the JetStream API. Most requests go through `JetStreamApi`; use these subjects directly if you need
 * the raw response.
 */
export const apiSubjects = {
  accountInfo: `${API_PREFIX}.INFO`,
  metaStepDown: `${API_PREFIX}.META.LEADER.STEPDOWN`,
  metaRescue: `${API_PREFIX}.META.RESCUE`,
  evacuateServer: `${API_PREFIX}.SERVER.EVACUATE`,
  removeServer: `${API_PREFIX}.SERVER.REMOVE`,
  moveStream: (account: string, stream: string): string => `${API_PREFIX}.ACCOUNT.STREAM.MOVE.${account}.${stream}`,

  streamNames: `${API_PREFIX}.STREAM.NAMES`,
  listStreams: `${API_PREFIX}.STREAM.LIST`,
  streamInfo: ofStream('STREAM.INFO'),
  createStream: ofStream('STREAM.CREATE'),
  updateStream: ofStream('STREAM.UPDATE'),
  deleteStream: ofStream('STREAM.DELETE'),
  purgeStream: ofStream('STREAM.PURGE'),
  snapshotStream: ofStream('STREAM.SNAPSHOT'),
  restoreStream: ofStream('STREAM.RESTORE'),
  cancelStreamMove: ofStream('STREAM.CANCEL_MOVE'),
  streamStepDown: ofStream('STREAM.LEADER.STEPDOWN'),

  getMessage: ofStream('STREAM.MSG.GET'),
  deleteMessage: ofStream('STREAM.MSG.DELETE'),
  directGet: ofStream('DIRECT.GET'),

  consumerNames: ofStream('CONSUMER.NAMES'),
  listConsumers: ofStream('CONSUMER.LIST'),
  consumerInfo: ofConsumer('CONSUMER.INFO'),
  /**
   * The subject for creating a consumer. Without a name, the server chooses one. The filter is part of the subject so
   * that permissions can restrict it.
   */
  createConsumer: (stream: string, name: string, filter?: string): string =>
    [
      `${API_PREFIX}.CONSUMER.CREATE`,
      stream,
      ...(name === '' ? [] : [name]),
      ...(filter === undefined ? [] : [filter]),
    ].join('.'),
  deleteConsumer: ofConsumer('CONSUMER.DELETE'),
  pauseConsumer: ofConsumer('CONSUMER.PAUSE'),
  resetConsumer: ofConsumer('CONSUMER.RESET'),
  unpinConsumer: ofConsumer('CONSUMER.UNPIN'),
  consumerStepDown: ofConsumer('CONSUMER.LEADER.STEPDOWN'),
  nextMessage: ofConsumer('CONSUMER.MSG.NEXT'),
} as const;

/** Moves a JetStream API subject to the prefix of another domain or account. Other subjects are returned unchanged. */
export function withPrefix(subject: string, prefix: string): string {
  return subject.startsWith(`${API_PREFIX}.`) ? prefix + subject.slice(API_PREFIX.length) : subject;
}

/**
 * Whether only the meta leader answers requests on this subject. While there is no meta leader, such a request is lost
 * and never answered.
 */
export function isForMetaLeader(subject: string): boolean {
  return /^\$JS\.API\.(STREAM|CONSUMER)\.(CREATE|UPDATE|DELETE|RESTORE)\./.test(subject);
}

/**
 * Returns the name of the stream that a request on this API subject reads: ORDERS for `$JS.API.STREAM.INFO.ORDERS`. A
 * user who may publish to the subject can read that stream. Returns `undefined` for other subjects.
 */
export function streamReadBy(subject: string): string | undefined {
  return /^\$JS\.API\.(?:STREAM\.(?:INFO|\*)|DIRECT\.GET)\.([^.*>]+)(?:\.>)?$/.exec(subject)?.[1];
}

function ofStream(operation: string) {
  return (stream: string): string => `${API_PREFIX}.${operation}.${stream}`;
}

function ofConsumer(operation: string) {
  return (stream: string, consumer: string): string => `${API_PREFIX}.${operation}.${stream}.${consumer}`;
}
