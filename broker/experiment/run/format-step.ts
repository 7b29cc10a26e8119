import { formatBytes } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { LinkAim, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { tripTitle } from '#broker/cluster/fault/model/format-trip.ts';
import { formatServer } from '#broker/cluster/server/model/server-version.ts';
import type { ClientFault, Condition, LoginChange, MemberAim, StepFault } from '../model/experiment-file.ts';
import type { ScheduledStep } from '../schedule/schedule.ts';

/** The title of a step in a list: "Kill the leader of ORDERS". */
export function stepTitle(step: ScheduledStep): string {
  switch (step.do) {
    case 'wait':
      return `Wait until ${formatCondition(step.for)}`;
    case 'pause':
      return `Wait ${formatLength(step.for)}`;
    case 'inject':
      return formatRecipe(step.fault);
    case 'misbehave':
      return formatClientFault(step.client);
    case 'change':
      return formatLoginChange(step.login);
    case 'node.add':
      return 'Add a node';
    case 'node.evacuate':
      return `Evacuate ${formatMemberAim(step.node)}`;
    case 'node.remove':
      return `Remove ${formatMemberAim(step.node)}`;
    case 'node.replace':
      return `Replace ${formatMemberAim(step.node)}`;
    case 'replica.move':
      return `Move the replica from ${formatMemberAim(step.from)}${step.to ? ` to ${formatMemberAim(step.to)}` : ''}`;
    case 'leaders.balance':
      return 'Balance the leaders';
    case 'heal':
      return `Clear ${step.id}`;
    case 'assert':
      return `Check that ${formatCondition(step.that)}`;
  }
}

/** Describes a condition in words that can follow "until" or "that". */
export function formatCondition(condition: Condition): string {
  if (typeof condition === 'string') return SIMPLE[condition];
  if ('node' in condition) return `${formatAim(condition.node)} is ${condition.is}`;
  if ('leader' in condition) {
    return condition.is === 'leading' ? `${condition.leader} is leader` : `${condition.leader} is no longer leader`;
  }
  if ('fault' in condition) return `${condition.fault} is ${condition.is}`;
  if ('publisher' in condition) {
    return condition.is === 'publishing' ? `${condition.publisher} has acks` : `${condition.publisher} has no acks`;
  }
  if ('redeliveries' in condition) {
    return `${condition.consumer} got ${formatCountOf(condition.redeliveries, 'redelivery', 'redeliveries')}`;
  }
  const is = {
    idle: 'has no more messages to process',
    consuming: 'gets messages',
    'gave-up': 'has a message that reached max_deliver',
  }[condition.is];
  return `${condition.consumer} ${is}`;
}

const SIMPLE: Record<Extract<Condition, string>, string> = {
  steady: 'the load is steady',
  publishing: 'every publisher has acks',
  silent: 'no publisher has acks',
  leader: 'the stream has a leader',
  'new-leader': 'the stream has another leader',
  'no-leader': 'the stream has no leader',
  whole: 'every replica is up to date',
};

/** Describes a fault in words, with its targets as the experiment's file names them. */
export function formatRecipe(recipe: StepFault): string {
  if ('program' in recipe) return tripTitle(recipe);
  switch (recipe.kind) {
    case 'node.kill':
      return `Kill ${formatAim(recipe.aim)}`;
    case 'node.stop':
      return `Stop ${formatAim(recipe.aim)} gracefully`;
    case 'node.pause':
      return `Pause ${formatAim(recipe.aim)}`;
    case 'node.lame-duck':
      return `Lame duck for ${formatAim(recipe.aim)}`;
    case 'node.restart':
      return `Restart ${formatAim(recipe.aim)}${formatServer(recipe.version)}`;
    case 'cluster.kill-all':
      return 'Kill every node at once';
    case 'cluster.rolling-restart':
      return `Restart one node after the other${formatServer(recipe.version)}`;
    case 'link.cut':
      return `Cut ${describeLink(recipe.link)}`;
    case 'link.black-hole':
      return `Black hole on ${describeLink(recipe.link)}`;
    case 'link.hold':
      return `Hold ${formatDirection(recipe.direction, recipe.link)}`;
    case 'link.latency':
      return `Delay ${describeLink(recipe.link)} by ${recipe.ms} ms`;
    case 'link.bandwidth':
      return `Limit ${describeLink(recipe.link)} to ${formatBytes(recipe.bytesPerSecond)}/s`;
    case 'link.slow-close':
      return `Close ${describeLink(recipe.link)} ${recipe.delayMs} ms late`;
    case 'link.slice':
      return `Slice ${describeLink(recipe.link)} to ${recipe.maxBytes} B`;
    case 'split':
      return `Split off ${recipe.groups.map((group) => group.map(formatAim).join(' and ')).join(' | ')}`;
    case 'split.hub':
      return `Connect every node only to ${formatAim(recipe.hub)}`;
    case 'storage.wipe':
      return `Wipe the disk of ${formatAim(recipe.aim)}`;
    case 'storage.limit':
      return `Limit the storage of ${formatAim(recipe.aim)} to ${formatBytes(recipe.maxFileBytes)}`;
    case 'storage.damage':
      return `Damage a block of ${recipe.stream} on ${formatAim(recipe.aim)} (${recipe.how})`;
    case 'storage.copy':
      return `Copy the disk of ${recipe.aims.map(formatAim).join(', ')}`;
    case 'storage.roll-back':
      return `Roll the disk of ${recipe.aims.map(formatAim).join(', ')} back to its copy`;
    case 'leader.step-down':
      return `Ask the leader of ${formatGroup(recipe.group)} to step down`;
  }
}

export function formatClientFault(fault: ClientFault): string {
  switch (fault.kind) {
    case 'consumer.silent':
      return `${fault.consumer} never acks`;
    case 'consumer.nak':
      return `${fault.consumer} naks every message`;
    case 'consumer.crash':
      return `${fault.consumer} crashes with ${formatCountOf(fault.holding, 'message')} in flight`;
    case 'consumer.slow':
      return `${fault.consumer} needs ${formatLength(fault.work)} for each message`;
    case 'consumer.poison':
      return `${fault.consumer} always fails on one message`;
    case 'publisher.repeat':
      return `${fault.publisher} publishes ${formatCountOf(fault.count, 'id')} again`;
  }
}

export function formatLoginChange(change: LoginChange): string {
  switch (change.kind) {
    case 'login.password':
      return `${change.user} has another password`;
    case 'login.permissions': {
      const { user, publish, subscribe } = change;
      if (publish?.deny && !subscribe) return `${user} may not publish to ${publish.deny.join(', ')}`;
      return `${user} has other permissions`;
    }
    case 'login.certificate':
      return 'Untrusted certificate';
  }
}

function formatMemberAim(aim: MemberAim): string {
  return 'by' in aim ? formatAim(aim) : `the node that ${aim.fault} has hit`;
}

function formatAim(aim: NodeAim): string {
  switch (aim.by) {
    case 'node':
      return aim.node;
    case 'leader':
      return `the leader of ${formatGroup(aim.group)}`;
    case 'follower':
      return `a follower of ${formatGroup(aim.group)}`;
    case 'meta-leader':
      return 'the meta leader';
    case 'load-client':
      return 'the node that the client is connected to';
  }
}

function describeLink(link: LinkAim): string {
  if ('site' in link) {
    if (!('from' in link)) return `every connection of ${link.site} to the other sites`;
    return `the connections between ${formatAim(link.from)} and ${link.site}`;
  }
  if ('client' in link) return `the client link of ${formatAim(link.client)}`;
  if ('around' in link) return `every route of ${formatAim(link.around)}`;
  return `the route from ${formatAim(link.from)} to ${formatAim(link.to)}`;
}

function formatDirection(direction: 'forward' | 'backward', link: LinkAim): string {
  if ('around' in link) return `the traffic ${direction === 'forward' ? 'from' : 'to'} ${formatAim(link.around)}`;
  return `${describeLink(link)}, ${direction}`;
}

/** Names a Raft group for a step title: "ORDERS", "billing of ORDERS", "meta". */
function formatGroup(group: string): string {
  const [, stream, consumer] = group.split('/');
  if (stream === undefined) return group;
  return consumer === undefined ? stream : `${consumer} of ${stream}`;
}
