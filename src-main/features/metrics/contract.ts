import { z } from 'zod';
import { command, topic } from '#platform/protocol/contract.ts';
import { MetricsAddress } from './model/address.ts';

export const metrics = {
  'metrics.address': topic({ past: 'live', params: z.null(), value: MetricsAddress }),
  /** Opens or closes the HTTP endpoint for Prometheus. If `port` is omitted, the previous port is used. */
  'metrics.serve': command({
    effect: 'local',
    input: MetricsAddress.pick({ isOn: true, port: true }).partial({ port: true }),
    output: MetricsAddress,
  }),
  /** Polls all nodes, and returns the metrics in the text format of Prometheus. */
  'metrics.read': command({ effect: 'read', input: z.null(), output: z.object({ text: z.string() }) }),
};
