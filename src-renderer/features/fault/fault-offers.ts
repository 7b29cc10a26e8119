import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { offer, type Offer } from '#renderer/actions/index.ts';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import type { World } from '#renderer/state/world.ts';
import { clearAllFaults, clearFault } from './clear-actions.ts';
import {
  crashClient,
  nakAll,
  neverAck,
  poisonMessage,
  slowClient,
  USUAL_BATCH,
  type OnConsumer,
} from './consumer-fault-actions.ts';
import { USUAL_GAP_MS } from './fault-scales.ts';
import { blackHoleLink, cutLink, holdLink, shapeLink, slowClose } from './link-actions.ts';
import { siteTarget, type LinkTarget } from './link-target.ts';
import {
  blackHoleNode,
  copyAllDisks,
  copyDisk,
  hubOnly,
  isolateNode,
  killAll,
  limitStorage,
  rejoinNode,
  rollingRestart,
  splitAll,
  USUAL_LIMIT_BYTES,
} from './node-fault-actions.ts';
import { isSetFault } from './read-link.ts';
import { blackHoleRole, cutClientsOfRole, isolateRole, pauseRole } from './role-actions.ts';
import { damageBlock, rollBack } from './storage-actions.tsx';

const CUT = 'partition split isolate cut off network fault';

/**
 * Returns the command palette's rows for every fault that can be injected now. Faults that select a node by its role,
 * such as the leader, come first.
 */
export function faultOffers(world: World): Offer[] {
  const faults = (world.faults ?? []).filter(isSetFault);
  return [
    ...(faults.length > 0 ? offer(clearAllFaults, null, world, { words: 'heal mend reset' }) : []),
    ...roles(world.groups ?? []).flatMap((aim) => roleOffers(aim, world)),
    ...nodeOffers(world),
    ...(world.lab?.links ?? []).flatMap(({ id, from, to }) => linkOffers({ at: 'pair', id, from, to }, world)),
    ...siteOffers(world),
    ...consumersOf(world.groups ?? []).flatMap((aim) => consumerFaultOffers(aim, world)),
    ...faults.flatMap((fault) =>
      offer(clearFault, { id: fault.id, title: fault.title }, world, { onlyWhenSought: true }),
    ),
    ...offer(splitAll, null, world, { words: CUT }),
    ...[killAll, rollingRestart, copyAllDisks].flatMap((action) =>
      offer(action, null, world, { words: 'cluster fault', onlyWhenSought: true }),
    ),
  ];
}

/**
 * Returns the roles by which a fault can select a node. These are the leader and a follower of each stream (and of a
 * consumer, if its Raft group is selected in the cluster view), the meta leader, and the node that the load generator
 * is connected to.
 */
function roles(groups: readonly RaftGroup[]): NodeAim[] {
  const chosen = useClusterView.getState().group;
  const streams = groups
    .filter((group) => group.kind === 'stream' || (group.id === chosen && group.kind === 'consumer'))
    .toSorted((a, b) => Number(b.id === chosen) - Number(a.id === chosen));
  return [
    ...streams.flatMap(({ id, replicas }): NodeAim[] => [
      { by: 'leader', group: id },
      ...(replicas > 1 ? [{ by: 'follower', group: id } as const] : []),
    ]),
    { by: 'meta-leader' },
    { by: 'load-client' },
  ];
}

function roleOffers(aim: NodeAim, world: World): Offer[] {
  const extras = { words: CUT };
  return [
    ...offer(isolateRole, { aim }, world, extras),
    ...offer(blackHoleRole, { aim }, world, extras),
    ...offer(pauseRole, { aim }, world, { words: 'freeze fault', onlyWhenSought: true }),
    ...offer(cutClientsOfRole, { aim }, world, { ...extras, onlyWhenSought: true }),
  ];
}

function nodeOffers(world: World): Offer[] {
  return (world.lab?.nodes ?? []).flatMap(({ name: node }) => {
    const extras = { node, words: CUT };
    const client: LinkTarget = { at: 'client', node };
    return [
      ...offer(rejoinNode, { node }, world, { node, words: 'heal mend' }),
      ...offer(isolateNode, { node }, world, extras),
      ...offer(blackHoleNode, { node }, world, { ...extras, onlyWhenSought: true }),
      ...offer(hubOnly, { node }, world, { ...extras, onlyWhenSought: true }),
      ...linkOffers(client, world),
      ...offer(limitStorage, { node, maxFileBytes: USUAL_LIMIT_BYTES }, world, {
        node,
        words: 'storage disk full fault',
        onlyWhenSought: true,
      }),
      ...[copyDisk, rollBack, damageBlock].flatMap((action) =>
        offer(action, { node }, world, { node, words: 'storage disk fault', onlyWhenSought: true }),
      ),
    ];
  });
}

/**
 * Returns the palette's rows for faults between sites: on all connections of a site, or on one node's connections to
 * another region.
 */
function siteOffers(world: World): Offer[] {
  const { sites = [], joins = [] } = world.lab ?? {};
  const gateways = joins.filter(({ kind }) => kind === 'gateway');
  const nodesAt = (site: string) => sites.find(({ name }) => name === site)?.nodes ?? [];
  const targets = [
    ...sites.map(({ name }) => siteTarget(sites, name)),
    ...gateways.flatMap(({ from, to }) => [
      ...nodesAt(from).map((node) => siteTarget(sites, node, to)),
      ...nodesAt(to).map((node) => siteTarget(sites, node, from)),
    ]),
  ];
  return targets.flatMap((target) => linkOffers(target, world));
}

function consumersOf(groups: readonly RaftGroup[]): OnConsumer[] {
  return groups.flatMap(({ stream, consumer }) => (stream === null || consumer === null ? [] : [{ stream, consumer }]));
}

/**
 * Returns the palette's rows for the faults of a consumer, with default values. The consumer's Faults tab has fields
 * for other values.
 */
function consumerFaultOffers(aim: OnConsumer, world: World): Offer[] {
  const extras = { words: `consumer client worker fault ack redelivery ${aim.stream}`, onlyWhenSought: true };
  return [
    ...[neverAck, nakAll, slowClient, poisonMessage].flatMap((action) => offer(action, aim, world, extras)),
    ...offer(crashClient, { ...aim, holding: USUAL_BATCH }, world, extras),
  ];
}

/**
 * Returns the palette's rows for the faults of a link, with default values. The inspector has fields for other values.
 */
function linkOffers(target: LinkTarget, world: World): Offer[] {
  const node = 'node' in target ? target.node : undefined;
  // Add both "n1-n2" and "n2-n1" as search words, because users may type either.
  const pair = target.at === 'pair' ? ` ${target.from}-${target.to} ${target.to}-${target.from}` : '';
  const site = target.at === 'site' ? ' region site edge gateway leaf' : '';
  const extras = { words: `link network fault slow${pair}${site}`, onlyWhenSought: true, ...(node ? { node } : {}) };
  const latency = { kind: 'link.latency', ms: 120, jitterMs: 0 } as const;
  const bandwidth = { kind: 'link.bandwidth', bytesPerSecond: 64_000 } as const;
  const slice = { kind: 'link.slice', maxBytes: 64, delayMs: USUAL_GAP_MS } as const;
  return [
    ...offer(cutLink, { target }, world, extras),
    ...offer(blackHoleLink, { target }, world, extras),
    ...(['forward', 'backward'] as const).flatMap((direction) =>
      offer(holdLink, { target, way: direction }, world, extras),
    ),
    ...[latency, bandwidth, slice].flatMap((shaping) =>
      offer(shapeLink, { target, direction: 'both', shaping }, world, extras),
    ),
    ...offer(slowClose, { target, delayMs: 500 }, world, extras),
  ];
}
