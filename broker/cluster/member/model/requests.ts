import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { posixWord } from '#basics/text/shell-word.ts';
import type { NodeName } from '../../lab/model/node.ts';
import type { GroupName, MemberRequest } from './member-change.ts';

/** A request, and the command of the `nats` tool that has the same effect. */
export interface Repeatable {
  request: MemberRequest;
  command: string;
}

/**
 * These commands are for the user's own cluster, whose address Jetlab does not know. Without a server, a copied one
 * would act on whichever context is selected.
 */
export const ON_YOUR_CLUSTER = '--server YOUR_SERVER';

/** Moves all replicas off a server. Needs nats-server 2.15. */
export function evacuateServer(node: string): Repeatable {
  return asRequest({ subject: apiSubjects.evacuateServer, body: { peer: node }, account: 'system' });
}

/** Takes a server out of the meta group, and so out of every stream and consumer. */
export function removeServer(node: string): Repeatable {
  return {
    request: { subject: apiSubjects.removeServer, body: { peer: node }, account: 'system' },
    command: `nats server cluster peer-remove ${node} ${ON_YOUR_CLUSTER}`,
  };
}

/** Moves one replica of a stream. `to` is selected by its server tag `node:…`, which every node of the lab has. */
export function moveReplica(account: string, stream: string, from: NodeName, to?: NodeName): Repeatable {
  const body = { server: from, ...(to !== undefined && { tags: [`node:${to}`] }) };
  return asRequest({ subject: apiSubjects.moveStream(account, stream), body, account: 'system' });
}

/** Asks the meta leader to step down. */
export function stepDownMeta(): Repeatable {
  return {
    request: { subject: apiSubjects.metaStepDown, body: {}, account: 'system' },
    command: `nats server cluster step-down ${ON_YOUR_CLUSTER}`,
  };
}

/** Asks the leader of a stream or consumer to step down in favour of the node `preferred`. Needs nats-server 2.11. */
export function stepDownTo(
  { stream, consumer }: Pick<GroupName, 'stream' | 'consumer'>,
  preferred: NodeName,
): Repeatable {
  const [kind, names] = consumer === null ? ['stream', [stream]] : ['consumer', [stream, consumer]];
  return {
    request: {
      subject: consumer === null ? apiSubjects.streamStepDown(stream) : apiSubjects.consumerStepDown(stream, consumer),
      body: { placement: { preferred } },
      account: 'stream',
    },
    command: `nats ${kind} cluster step-down ${names.map(posixWord).join(' ')} --preferred ${preferred} ${ON_YOUR_CLUSTER}`,
  };
}

/**
 * Pairs a request with a generic `nats request` command. For requests that have no dedicated command in the `nats`
 * tool.
 */
function asRequest(request: MemberRequest): Repeatable {
  return {
    request,
    command: `nats request ${posixWord(request.subject)} ${posixWord(JSON.stringify(request.body))} ${ON_YOUR_CLUSTER}`,
  };
}
