import { nanos } from '#basics/text/duration.ts';
import type { StreamConfig, StreamIntentId } from '#features/config/model/stream/index.ts';

interface Template {
  id: string;
  title: string;
  text: string;
  intent: StreamIntentId;
  config: StreamConfig;
}

/** Complete example streams with names and subjects, as starting points for a new stream. */
export const templates: readonly Template[] = [
  {
    id: 'orders',
    title: 'Orders',
    text: 'orders.> for 30 days, three replicas',
    intent: 'event-log',
    config: {
      name: 'ORDERS',
      subjects: ['orders.>'],
      retention: 'limits',
      storage: 'file',
      num_replicas: 3,
      max_age: nanos({ days: 30 }),
      allow_direct: true,
    },
  },
  {
    id: 'jobs',
    title: 'Fulfilment jobs',
    text: 'jobs.fulfilment.*, one worker per job, refuses new jobs when full',
    intent: 'work-queue',
    config: {
      name: 'FULFILMENT_JOBS',
      subjects: ['jobs.fulfilment.*'],
      retention: 'workqueue',
      storage: 'file',
      num_replicas: 3,
      discard: 'new',
      max_bytes: 1_073_741_824,
      allow_direct: true,
    },
  },
  {
    id: 'fleet',
    title: 'Fleet positions',
    text: 'fleet.*.position, the last position of each vehicle',
    intent: 'last-value',
    config: {
      name: 'FLEET',
      subjects: ['fleet.*.position'],
      retention: 'limits',
      storage: 'file',
      num_replicas: 3,
      max_msgs_per_subject: 1,
      allow_rollup_hdrs: true,
      allow_direct: true,
    },
  },
  {
    id: 'sensors',
    title: 'Sensor readings',
    text: 'sensors.>, 15 minutes in memory',
    intent: 'telemetry',
    config: {
      name: 'SENSORS',
      subjects: ['sensors.>'],
      retention: 'limits',
      storage: 'memory',
      num_replicas: 1,
      max_age: nanos({ minutes: 15 }),
      max_bytes: 67_108_864,
      allow_direct: true,
    },
  },
];
