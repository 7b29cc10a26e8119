import { STAND_IN_NAME } from '#broker/cluster/access/model/play-account.ts';
import { accountName } from '#broker/cluster/config/index.ts';
import type { ClientConnection, NodeName } from '#broker/cluster/lab/model/node.ts';
import { LOAD_CLIENT_NAME } from '#broker/cluster/load/index.ts';
import type { Connz } from '#broker/cluster/monitor/index.ts';
import type { ValueSource } from '#platform/rpc/serve.ts';
import type { LabService } from './lab-service.ts';

const EVERY_MS = 1_000;

/** The client connections of the given nodes, updated once per second while a window watches. */
export function connectionsSource(lab: LabService, nodes: readonly NodeName[]): ValueSource<ClientConnection[]> {
  return {
    subscribe(deliver) {
      let isOver = false;
      let timer: NodeJS.Timeout | null = null;
      const poll = async (): Promise<void> => {
        const found = await Promise.all(nodes.map((node) => connectionsOf(lab, node)));
        if (isOver) return;
        deliver(found.flat());
        timer = setTimeout(() => void poll(), EVERY_MS);
      };
      void poll();
      return () => {
        isOver = true;
        if (timer !== null) clearTimeout(timer);
      };
    },
  };
}

async function connectionsOf(lab: LabService, node: NodeName): Promise<ClientConnection[]> {
  const connz = await lab.runOrNull
    ?.monitorOf(node)
    ?.connz()
    .catch(() => null);
  const access = lab.runOrNull?.cluster.access;
  return (
    connz?.connections.map((connection) => {
      const { account } = connection;
      const named = account === null || access === undefined ? account : accountName(access, account);
      return describe(node, { ...connection, account: named });
    }) ?? []
  );
}

function describe(node: NodeName, c: Connz['connections'][number]): ClientConnection {
  const isLoad = c.name === LOAD_CLIENT_NAME || (c.name?.startsWith(STAND_IN_NAME) ?? false);
  const isSupervisor = !isLoad && c.name !== null && c.name.startsWith('jetlab-');
  return {
    node,
    cid: c.cid,
    name: c.name ?? c.mqtt_client,
    kind: c.kind ?? c.type,
    language: c.type === 'mqtt' ? 'MQTT' : c.lang,
    version: c.version,
    account: c.account,
    own: isSupervisor || isLoad,
    // Only Jetlab's supervisor connection dials the server's port directly. All other clients connect through the
    // proxy.
    proxied: !isSupervisor,
    rtt: c.rtt,
    uptime: c.uptime,
    pendingBytes: c.pending_bytes,
    inMessages: c.in_msgs,
    outMessages: c.out_msgs,
    subscriptions: c.subscriptions,
  };
}
