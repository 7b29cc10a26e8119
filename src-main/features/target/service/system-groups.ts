import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Jsz } from '#broker/cluster/monitor/index.ts';
import type { TargetServers } from '../model/servers.ts';
import { groupOf, groupOfFollowers, leaderlessGroup } from './group-of.ts';

type Group = TargetServers['groups'][number];
type Placement = Parameters<typeof groupOf>[0]['cluster'];

interface Reported {
  account: string | null;
  stream: string | null;
  consumer?: string;
  cluster: Placement;
  replicas: number;
  server: NodeName;
}

/** The Raft groups of every account, from each server's report about its own replicas. */
export function systemGroups(answers: readonly { name: NodeName; jsz: Jsz | null }[]): Group[] {
  const reported = answers.flatMap(({ name, jsz }) => (jsz === null ? [] : reportedBy(name, jsz)));
  const byGroup = Map.groupBy(reported, ({ account, stream, consumer }) => JSON.stringify([account, stream, consumer]));
  return [...byGroup.values()].flatMap((all): Group[] => {
    const [any] = all;
    if (any === undefined) return [];
    // Prefer the leader's report: only it lists all members, while a follower names just its leader.
    const leading = all.find(({ cluster, server }) => cluster === null || cluster.leader === server);
    const nodes = all.map(({ server }) => server);
    const leader = all.find(({ cluster }) => cluster?.leader)?.cluster?.leader;
    const { replicas } = any;
    const group = leading
      ? groupOf(leading)
      : leader
        ? groupOfFollowers(any, leader, { nodes, replicas })
        : leaderlessGroup(any, nodes, replicas);
    const isOfConsumer = any.consumer !== undefined;
    return [
      {
        ...group,
        id: idOf(any, group.id),
        label: isOfConsumer ? `${any.stream} / ${any.consumer}` : group.label,
        account: any.account,
      },
    ];
  });
}

function reportedBy(server: NodeName, { meta_cluster: meta, account_details }: Jsz): Reported[] {
  return [
    ...(meta === null ? [] : [{ account: null, stream: null, cluster: meta, replicas: meta.cluster_size, server }]),
    ...account_details.flatMap(({ name: account, stream_detail }) =>
      stream_detail.flatMap(({ name: stream, cluster, config, consumer_detail }): Reported[] => [
        { account, stream, cluster, replicas: config?.num_replicas ?? 1, server },
        ...consumer_detail.map((item) => ({
          account,
          stream,
          consumer: item.name,
          cluster: item.cluster,
          server,
          replicas: item.config?.num_replicas || (config?.num_replicas ?? 1),
        })),
      ]),
    ),
  ];
}

/** Prefixes a group's id with its account, because two accounts can have streams of the same name. */
function idOf({ account }: Reported, id: string): string {
  return account === null ? id : `${account}:${id}`;
}
