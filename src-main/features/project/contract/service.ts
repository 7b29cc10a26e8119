import { z } from 'zod';
import { SchemaField } from '#features/message/model/payload-schema.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { EndpointPoint, FoundServices } from '../model/micro/service.ts';

export const service = {
  /**
   * The services that answer on `$SRV`, by name. While the topic has a subscriber, Jetlab polls them every few seconds.
   * Services that no longer answer stay on the list.
   */
  'service.list': topic({ past: 'none', params: z.null(), value: FoundServices }),
  /**
   * Polls the services once. After `withinMs`, it returns what is known by then, without the services of which an
   * instance has not answered yet.
   */
  'service.look': command({
    effect: 'read',
    input: z.object({ withinMs: z.int().min(0).max(60_000) }).nullable(),
    output: FoundServices,
  }),
  /**
   * The request counts and response times of a service's endpoints for each interval between two polls, oldest first.
   */
  'service.times': command({
    effect: 'read',
    input: z.object({ service: z.string() }),
    output: z.array(z.object({ endpoint: z.string(), subject: z.string(), points: z.array(EndpointPoint) })),
  }),
  /**
   * Returns the fields for a form that builds a request to an endpoint. They come from the schema of the subject, or
   * from the schema that the service reports; `from` says which.
   */
  'service.form': command({
    effect: 'read',
    input: z.object({ service: z.string(), endpoint: z.string(), subject: z.string().max(4_096) }),
    output: z.object({ from: z.string().nullable(), fields: z.array(SchemaField), isProtobuf: z.boolean().optional() }),
  }),
};
