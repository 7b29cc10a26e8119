import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { guestName, withGuests } from '#broker/cluster/access/model/guests.ts';
import { userLogin } from '#broker/cluster/config/index.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import { memberError } from '#broker/cluster/member/model/errors.ts';
import { describeHarm, formatChange } from '#broker/cluster/member/model/format.ts';
import { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';
import type { ExperimentContext, ContextEvent } from '#broker/experiment/index.ts';
import type { CoreServices } from '#core/feature.ts';
import { reloadConfig } from '#features/cluster/service/reload-config.ts';

/** An experiment's access to the running lab. Call `close` after the experiment has ended. */
export interface LabContext extends ExperimentContext {
  close(): void;
}

/** @throws JetlabError `lab-not-running` */
export function labContext(
  { lab, faults, members }: Pick<CoreServices, 'lab' | 'faults' | 'members'>,
  by: Actor,
): LabContext {
  const { status } = lab;
  const { account, system, logins, cluster } = lab.run;
  const portsOf = (node: NodeName) => {
    const ports = status.block.nodes[node];
    if (!ports) throw labError('node-unknown', { node, known: [...status.nodes] });
    return ports;
  };
  const monitors = new Map<NodeName, NodeMonitor>();
  return {
    get nodes() {
      return status.nodes;
    },
    servers: status.allNodes.map((node) => ({
      node,
      url: `nats://127.0.0.1:${portsOf(node).client}`,
      isEdge: !status.nodes.includes(node),
    })),
    login: logins.account,
    guests: {
      change: (guests) => reloadConfig(lab, { guests }),
      loginOf: (name) => userLogin(withGuests(cluster, cluster.guests).access, LAB_ACCOUNT, guestName(name)),
    },
    stateOf: (node) => status.state(node),
    ask: (node) => {
      const monitorPort = portsOf(node).monitor;
      const monitor = monitors.get(node) ?? new NodeMonitor({ node, monitorPort, account: cluster.accountId });
      monitors.set(node, monitor);
      return monitor;
    },
    request: (subject, body, request) => account.request(subject, body, { request }),
    onEvent: (listener) => {
      const notify = (advisory: Advisory): void => {
        const event = eventOf(advisory);
        if (event) listener(event);
      };
      // Subscribe in both accounts: advisories about elections go to the system account, and advisories about
      // max_deliver to the lab's account.
      const stops = [system.onAdvisory(notify), account.onAdvisory(notify)];
      return () => stops.forEach((stop) => stop());
    },
    faults: {
      inject: (recipe, boundMs) => faults.injectConfirmed(recipe, boundMs, by),
      clear: (id) => faults.clear(id),
      onChange: (listener) => faults.onChange(listener),
    },
    members: {
      nodeOf: (aim) => faults.nodeOf(aim),
      make: (change, stream) =>
        members.make(change, by, (plan) => {
          const harm = describeHarm(plan, [stream]);
          if (harm === null) return;
          const [reason, wayOut] = [`${harm}, and it does not belong to the experiment`, 'Run it in an empty lab.'];
          throw memberError('member-change-impossible', { change: `“${formatChange(change)}”`, reason, wayOut });
        }),
    },
    close: () => {
      for (const monitor of monitors.values()) monitor.close();
    },
  };
}

const KINDS: Partial<Record<Advisory['kind'], ContextEvent['kind']>> = {
  'stream-leader-elected': 'leader-elected',
  'consumer-leader-elected': 'leader-elected',
  'stream-quorum-lost': 'quorum-lost',
  'consumer-quorum-lost': 'quorum-lost',
  'max-deliveries': 'max-deliveries',
};

function eventOf({ kind, at, stream, consumer, leader }: Advisory): ContextEvent | null {
  const known = KINDS[kind];
  return known === undefined ? null : { kind: known, at, stream, consumer, leader };
}
