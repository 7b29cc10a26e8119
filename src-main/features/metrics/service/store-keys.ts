import { MetricsAddress } from '../model/address.ts';

/** The address that Prometheus scrapes, and whether it is enabled. */
export const METRICS_KEY = { name: 'metrics', schema: MetricsAddress.omit({ problem: true }), isSavedByUser: true };
