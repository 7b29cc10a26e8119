import { z } from 'zod';
import { PlannedMapping } from '#broker/cluster/access/model/roles.ts';
import { ProgramFlows } from '#broker/observe/flow/model/flows.ts';
import { PlannedConsumer, PlannedStream } from '#features/design/model/document.ts';

/** The programs on the lab, from the call log, with the streams and consumers that the servers have. */
export const Running = ProgramFlows.extend({
  at: z.number(),
  streams: z.array(PlannedStream),
  /** The durable consumers. */
  consumers: z.array(PlannedConsumer),
  mappings: z.array(PlannedMapping),
  /** By the name of the stream. */
  stored: z.record(z.string(), z.number()),
  /** The messages that are not delivered or not acked yet, by the path of the consumer. */
  backlogs: z.record(z.string(), z.object({ backlog: z.number(), growthPerSecond: z.number() })),
});
export type Running = z.infer<typeof Running>;

/** What a design calls its subjects and services, so that what runs is known by the same names. */
export const DesignNames = z.object({
  patterns: z.array(z.string()).max(20_000),
  services: z.array(z.string()).max(2_000),
});
export type DesignNames = z.infer<typeof DesignNames>;

export const NO_NAMES: DesignNames = { patterns: [], services: [] };
