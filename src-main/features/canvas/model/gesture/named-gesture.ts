import { z } from 'zod';

const name = z.string().min(1).max(255);

/** The schema of an `ElementId`, such as `service billing`, for use in contracts. */
export const Element = z.templateLiteral([
  z.enum(['service', 'domain', 'subject', 'stream', 'consumer', 'input']),
  ' ',
  z.string(),
]);

/** A gesture as data, for a caller without a canvas. */
export const NamedGesture = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('add'), box: z.enum(['service', 'reader', 'subject', 'stream']), name }),
  z.object({ kind: z.literal('connect'), from: Element, to: Element }),
  z.object({ kind: z.literal('declare-critical'), subject: name }),
  z.object({ kind: z.literal('read-through-consumer'), subject: name, service: name }),
]);
export type NamedGesture = z.infer<typeof NamedGesture>;
