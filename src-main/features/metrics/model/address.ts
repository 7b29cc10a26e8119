import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';

/**
 * The default port for the metrics. `prometheus-nats-exporter` uses the same one, so most existing scrape
 * configurations work unchanged.
 */
export const METRICS_PORT = 7777;

/** Whether Prometheus can read the metrics, and where. */
export const MetricsAddress = z.object({
  isOn: z.boolean(),
  /** The port of the endpoint. Jetlab never switches to another port by itself. */
  port: z.number().int().min(1_024).max(65_535),
  /** Why Prometheus cannot read the metrics now. Jetlab keeps trying to open the port. */
  problem: ErrorValue.nullable(),
});
export type MetricsAddress = z.infer<typeof MetricsAddress>;

export function metricsUrl(port: number): string {
  return `http://127.0.0.1:${port}/metrics`;
}

/** Returns the scrape configuration for `prometheus.yml`. */
export function scrapeConfig(port: number): string {
  return `scrape_configs:
  - job_name: jetlab
    scrape_interval: 5s
    static_configs:
      - targets: ['127.0.0.1:${port}']
`;
}
