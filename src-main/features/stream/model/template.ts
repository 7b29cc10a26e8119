import { z } from 'zod';

/** The size limit for a template, much larger than any configuration that a server accepts. */
export const MAX_TEMPLATE_CHARS = 65_536;

export const TemplateDraft = z.object({
  kind: z.enum(['stream', 'consumer']),
  name: z.string().trim().min(1).max(100),
  /** The purpose of the stream or consumer, if the user chose one. */
  intent: z.string().max(40).nullable(),
  /** The values of the form, which may be incomplete, with the field names and units of the JetStream API. */
  config: z
    .record(z.string(), z.unknown())
    .refine((config) => JSON.stringify(config).length <= MAX_TEMPLATE_CHARS, 'longer than 65,536 characters'),
});

/** A saved configuration of a stream or consumer, to create others from it. */
export const ConfigTemplate = TemplateDraft.extend({ savedAt: z.number().describe('milliseconds since the epoch') });
export type ConfigTemplate = z.infer<typeof ConfigTemplate>;
