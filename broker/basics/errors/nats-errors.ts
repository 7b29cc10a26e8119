import { defineErrors } from './errors.ts';

const catalogue = {
  'not-permitted': (d: { operation: string; subject: string }) => ({
    message: `The login may not ${d.operation === 'subscription' ? 'subscribe to' : 'publish to'} ${d.subject}.`,
    help: 'Ask the owner of the account for this permission, or use another login.',
  }),
  'no-leader': (d: { asset: string }) => ({
    message: `No server answers for ${d.asset}: it has no leader now, or it does not exist.`,
    help: 'Start its nodes if they are down. After a crash an election takes 4 to 9 s. Then try again.',
  }),
  'server-timeout': (d: { request: string; ms: number; isRead?: boolean }) => ({
    message: `Jetlab waited ${d.ms} ms for ${d.request} and got no answer.${d.isRead ? '' : ' The request may still have taken effect.'}`,
    help: d.isRead
      ? 'Start the nodes that are down, or wait for an election to end. Then try again.'
      : 'Check whether the change is there before you try again.',
  }),
  'server-refused': (d: {
    request: string;
    description: string;
    serverCode: number;
    httpCode: number;
    advice?: string;
  }) => ({
    message: `The server refused ${d.request}: ${d.description} (${d.serverCode}).`,
    help: d.advice ?? 'This is the server’s own message. Its log may say more.',
  }),
  'no-server': (d: { request: string }) => ({
    message: `Jetlab has no connection to a server for ${d.request}.`,
    help: 'Start a node, or resume a paused node. This request was not sent.',
  }),
  'server-disconnected': (d: { request: string }) => ({
    message: `Jetlab lost the connection to the server while it waited for ${d.request}. The request may still have taken effect.`,
    help: 'Check whether the change is there before you try again.',
  }),
  'stream-exists': (d: { stream: string; serverCode: number; description: string }) => ({
    message: `The server refused ${d.stream}: a stream with this name already exists (${d.serverCode}).`,
    help: 'Choose another name, or change the existing stream.',
  }),
  'stream-not-found': (d: { stream: string; serverCode: number; description: string }) => ({
    message: `There is no stream ${d.stream} (${d.serverCode}).`,
    help: 'Look at the list of streams. Names are case-sensitive.',
  }),
  'consumer-not-found': (d: { request: string; serverCode: number; description: string }) => ({
    message: `The server refused ${d.request}: the consumer does not exist (${d.serverCode}).`,
    help: 'Look at the list of consumers. The server deletes a consumer that nobody uses for its inactive_threshold.',
  }),
  'subject-overlap': (d: {
    stream: string;
    other: string | null;
    /**
     * Set if the stream with the overlapping subjects is offline. Lists the nodes that hold its replicas and are down.
     */
    down?: string[];
    serverCode: number;
    description: string;
  }) => ({
    message: `The server refused ${d.stream}: its subjects overlap with ${d.other ?? 'another stream'}${d.down ? `, which is offline because ${d.down.join(' and ')} ${d.down.length === 1 ? 'is' : 'are'} down` : ''} (${d.serverCode}).`,
    help: 'A subject can belong to only one stream. Choose narrower subjects for one of the two streams.',
  }),
  'no-suitable-peers': (d: { stream: string; serverCode: number; description: string; advice: string[] }) => ({
    message: `The server refused ${d.stream}: ${d.description} (${d.serverCode}).`,
    help:
      d.advice.length > 0
        ? d.advice.join(' ')
        : 'Ask for fewer replicas, start more nodes, or correct the cluster of the placement.',
  }),
  'jetstream-unavailable': (d: { request: string; serverCode: number; description: string }) => ({
    message: `The server refused ${d.request}: JetStream is not available now (${d.serverCode}).`,
    help: 'The server that answered knows no leader, of the cluster or of this stream or consumer: too many nodes are down, or it is cut off from them. Start or reconnect them, wait for the election, and try again.',
  }),
  'invalid-config': (d: { field: string | null; reason: string; serverCode?: number; advice?: string }) => ({
    message: `${d.field ? `${d.field}: ` : ''}${d.reason}${d.serverCode ? ` (${d.serverCode})` : ''}.`,
    help: d.advice ?? 'Correct the value and try again. Nothing was created or changed.',
  }),
  'resources-exhausted': (d: { request: string; serverCode: number; description: string; advice?: string }) => ({
    message: `The server refused ${d.request}: ${d.description} (${d.serverCode}).`,
    help: d.advice ?? 'Raise the limit, or delete what you do not need. Then try again.',
  }),
  'successor-not-alive': (d: { node: string; group: string }) => ({
    message: `${d.node} has no running replica of ${d.group}, so it cannot lead it.`,
    help: 'Choose a running node that has a replica of the group.',
  }),
  'stepdown-refused': (d: { group: string; description: string; serverCode: number }) => ({
    message: `The server refused to move the leader of ${d.group}: ${d.description} (${d.serverCode}).`,
    help: 'The group needs a leader and a follower that is up to date. Wait for both, then try again.',
  }),
  'group-unknown': (d: { group: string }) => ({
    message: `There is no Raft group ${d.group}.`,
    help: 'Write meta, stream/STREAM or consumer/STREAM/CONSUMER. The table on the Cluster screen lists the groups.',
  }),
  'stepdown-impossible': (d: { group: string; reason: string }) => ({
    message: `Jetlab cannot move the leader of ${d.group}: ${d.reason}.`,
    help: 'A leader can move only to another replica of its group. Choose a group with several replicas.',
  }),
  'consumer-exists': (d: { consumer: string; serverCode: number; description: string }) => ({
    message: `The server refused ${d.consumer}: a consumer with this name already exists (${d.serverCode}).`,
    help: 'Choose another name, or change the existing consumer.',
  }),
  'server-too-old': (d: { what: string; since: string; version: string }) => ({
    message: `nats-server ${d.version} does not know ${d.what}. This needs ${d.since} or later.`,
    help: 'Update nats-server. Nothing was changed.',
  }),
};

/** Creates an error about requests to NATS servers. */
export const natsError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    nats: typeof catalogue;
  }
}
