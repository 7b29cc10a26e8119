import { goDurationMs } from '#basics/text/go-duration.ts';
import { isReport, listOf, numberOf, textOf, type Report } from './report.ts';
import type { Sample } from './sample.ts';

type Labels = Sample['labels'];

/**
 * The text fields of a server's report that are exported. Prometheus has only numbers, so each becomes a series that is
 * always 1, with the text in the label `value`.
 */
const NAMES: readonly string[] = ['server_id', 'server_name', 'version', 'domain', 'leader', 'name'];
const TIMES: readonly string[] = ['start', 'config_load_time'];
/**
 * Matches the settings of routes, gateways and leaf nodes that `prometheus-nats-exporter` leaves out, so that Jetlab
 * leaves them out too.
 */
const LEFT_OUT =
  /^(leaf|cluster_(tls_timeout|cluster_port|auth_timeout)|gateway_(port|auth_timeout|tls_timeout|connect_retries))$/;

/**
 * Returns a sample for every number in a report, including nested ones, and for the strings in `NAMES` and `TIMES`.
 * Skips the fields that match `LEFT_OUT`.
 */
export function numbersOf(endpoint: string, report: Report, labels: Labels, path: readonly string[] = []): Sample[] {
  return Object.entries(report).flatMap(([field, value]): Sample[] => {
    const here = [...path, field];
    const name = here
      .join('_')
      .replaceAll(/[^A-Za-z\d]+/g, '_')
      .replaceAll(/^_|_$/g, '');
    if (LEFT_OUT.test(name)) return [];
    if (isReport(value)) return numbersOf(endpoint, value, labels, here);
    const sample = { name: `gnatsd_${endpoint}_${name}`, from: `${here.join('.')} in /${endpoint}`, labels };
    if (typeof value === 'number') return [{ ...sample, value }];
    if (typeof value !== 'string') return [];
    if (NAMES.includes(field)) return [{ ...sample, labels: { ...labels, value }, value: 1 }];
    return TIMES.includes(field) ? [{ ...sample, value: Date.parse(value) }] : [];
  });
}

const SUMS = ['pending_bytes', 'subscriptions', 'in_msgs', 'in_bytes', 'out_msgs', 'out_bytes'];

/** Returns samples with the totals over all client connections of a server. There are no samples per connection. */
export function connectionSamples(connz: Report, labels: Labels): Sample[] {
  const connections = listOf(connz, 'connections');
  return [
    ...['num_connections', 'total', 'offset', 'limit'].map((field) => ({
      name: `gnatsd_connz_${field}`,
      from: `${field} in /connz`,
      labels,
      value: numberOf(connz, field),
    })),
    ...SUMS.map((field) => ({
      name: `gnatsd_connz_${field}`,
      from: `sum of ${field} in /connz`,
      labels,
      value: connections.reduce((sum, connection) => sum + numberOf(connection, field), 0),
      isCounter: /^(in|out)_/.test(field),
    })),
  ];
}

/**
 * Returns the two health series that `prometheus-nats-exporter` has. For a healthy server, `gnatsd_healthz_status` is 0
 * and `gnatsd_healthz_status_value` is 1.
 */
export function healthSamples(healthz: Report | null, labels: Labels): Sample[] {
  const status = healthz === null ? 'unreachable' : textOf(healthz, 'status');
  const isOk = status === 'ok';
  return [
    ...(healthz === null
      ? []
      : [{ name: 'gnatsd_healthz_status', from: '0 if /healthz is ok', labels, value: isOk ? 0 : 1 }]),
    {
      name: 'gnatsd_healthz_status_value',
      from: '1 if /healthz is ok',
      labels: { ...labels, value: status },
      value: isOk ? 1 : 0,
    },
  ];
}

const ROUTE = {
  pending_bytes: 'pending_size',
  in_msgs: 'in_msgs',
  in_bytes: 'in_bytes',
  out_msgs: 'out_msgs',
  out_bytes: 'out_bytes',
  subscriptions: 'subscriptions',
};

/**
 * Returns the samples for a server's routes to other servers. `prometheus-nats-exporter` has these series in versions
 * after 0.20.2.
 */
export function routeSamples(routez: Report, ofServer: Labels): Sample[] {
  const now = Date.parse(textOf(routez, 'now'));
  return listOf(routez, 'routes').flatMap((route) => {
    const named = (fields: readonly string[]): Labels =>
      Object.fromEntries(fields.map((field) => [field, textOf(route, field)]));
    const labels = { ...ofServer, ...named(['rid', 'remote_id', 'remote_name', 'account', 'ip', 'port']) };
    const sample = (name: string, from: string, value: number, more: Labels = {}): Sample => ({
      name: `gnatsd_routez_route_${name}`,
      from: `${from} of each route in /routez`,
      labels: { ...labels, ...more },
      value,
    });
    const since = (field: string): number => (now - Date.parse(textOf(route, field))) / 1_000;
    return [
      sample('info', 'what is known', 1, named(['is_configured', 'did_solicit', 'compression'])),
      ...Object.entries(ROUTE).map(([name, field]) => sample(name, field, numberOf(route, field))),
      sample('rtt_seconds', 'rtt', (goDurationMs(textOf(route, 'rtt')) ?? NaN) / 1_000),
      sample('uptime_seconds', 'time since start', since('start')),
      sample('idle_seconds', 'time since last_activity', since('last_activity')),
      sample('start_time_seconds', 'start', now / 1_000 - since('start')),
      sample('last_activity_seconds', 'last_activity', now / 1_000 - since('last_activity')),
    ];
  });
}
