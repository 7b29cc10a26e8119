import type { Varz } from '#broker/cluster/monitor/model/varz.ts';

/** A port that a server has open. */
export interface Listener {
  kind: 'clients' | 'monitoring' | 'routes' | 'gateways' | 'leaf nodes' | 'MQTT' | 'WebSocket';
  host: string;
  port: number;
}

const LOOPBACK = /^(?:127\.|\[?::1\]?$|localhost$)/i;

/** Whether the address is a loopback address, which only this machine can reach. */
export function isLoopback(host: string): boolean {
  return LOOPBACK.test(host);
}

/** Returns the listeners in a server's `/varz` that other machines can reach. */
export function exposedListeners(varz: Varz): Listener[] {
  const reported = [
    { kind: 'clients', host: varz.host, port: varz.port },
    { kind: 'monitoring', host: varz.http_host, port: varz.http_port || varz.https_port },
    { kind: 'routes', host: varz.cluster?.addr, port: varz.cluster?.cluster_port },
    { kind: 'gateways', host: varz.gateway?.host, port: varz.gateway?.port },
    { kind: 'leaf nodes', host: varz.leaf?.host, port: varz.leaf?.port },
    { kind: 'MQTT', host: varz.mqtt?.host, port: varz.mqtt?.port },
    { kind: 'WebSocket', host: varz.websocket?.host, port: varz.websocket?.port },
  ] as const;
  return reported.flatMap(({ kind, host = '', port = 0 }) =>
    port === 0 || isLoopback(host) ? [] : [{ kind, host: host || '0.0.0.0', port }],
  );
}

/** Formats the listeners: "MQTT on 0.0.0.0:1881, 0.0.0.0:1882; WebSocket on 0.0.0.0:9081". */
export function formatListeners(listeners: readonly Listener[]): string {
  const address = ({ host, port }: Listener): string => `${host.includes(':') ? `[${host}]` : host}:${port}`;
  return [...Map.groupBy(listeners, ({ kind }) => kind)]
    .map(([kind, same]) => `${kind} on ${same.map(address).join(', ')}`)
    .join('; ');
}
