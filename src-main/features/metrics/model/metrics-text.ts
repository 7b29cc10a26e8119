import { jetstreamSamples } from './jetstream-samples.ts';
import { fieldOf, type Report } from './report.ts';
import { writeSamples } from './sample.ts';
import { connectionSamples, healthSamples, numbersOf, routeSamples } from './server-samples.ts';

/** The monitoring endpoints that the metrics need, with their query parameters. */
export const ENDPOINTS = {
  varz: '/varz',
  jsz: '/jsz?consumers=true&config=true&raft=true',
  connz: '/connz?limit=65536',
  routez: '/routez',
  healthz: '/healthz',
} as const;

/** One server's response from each of the `ENDPOINTS`; `null` where it did not respond. */
export type NodeReports = { node: string } & Record<keyof typeof ENDPOINTS, Report | null>;

/**
 * Formats the metrics of a cluster for Prometheus, with the names and labels of `prometheus-nats-exporter`. For a
 * server that does not respond, the only sample is `gnatsd_healthz_status_value` with the value 0.
 */
export function metricsText(nodes: readonly NodeReports[]): string {
  return writeSamples(
    nodes.flatMap(({ node, varz, jsz, connz, routez, healthz }) => {
      const labels = { server_id: node };
      return [
        ...(varz === null ? [] : numbersOf('varz', withJetStream(varz, jsz), labels)),
        ...(jsz === null ? [] : jetstreamSamples(node, jsz)),
        ...(connz === null ? [] : connectionSamples(connz, labels)),
        ...(routez === null ? [] : [...numbersOf('routez', routez, labels), ...routeSamples(routez, labels)]),
        ...healthSamples(healthz, labels),
      ];
    }),
  );
}

/**
 * Fills in the JetStream figures of `/varz` from `/jsz` if they are missing. nats-server never reports them in `/varz`
 * if it got its first `/varz` request before JetStream had started.
 */
function withJetStream(varz: Report, jsz: Report | null): Report {
  if (jsz === null || fieldOf(varz, 'jetstream.config') !== undefined) return varz;
  const { config, limits, meta_cluster: meta, ...others } = jsz;
  const stats = Object.fromEntries(Object.entries(others).filter(([name]) => STATS.includes(name)));
  return { ...varz, jetstream: { config, limits, meta, stats } };
}

const STATS = ['memory', 'storage', 'reserved_memory', 'reserved_storage', 'accounts', 'ha_assets', 'api'];
