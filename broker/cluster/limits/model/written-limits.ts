import { z } from 'zod';
import { LIMIT_FIELDS, LIMIT_NAMES, parseLimits, type WrittenLimits } from './limit-text.ts';

const SCHEMAS = {
  switch: z.boolean(),
  count: z.number().int(),
  bytes: z.union([z.number().int(), z.string()]),
  interval: z.string(),
};

/** The schema of limits in a file. An unknown name is an error, because a misspelt limit would silently not apply. */
export const LimitsInFile: z.ZodType<WrittenLimits> = z
  .strictObject(
    Object.fromEntries(
      LIMIT_NAMES.map((name) => [name, SCHEMAS[LIMIT_FIELDS[name].unit].optional().describe(LIMIT_FIELDS[name].about)]),
    ),
  )
  .superRefine((written, context) => {
    for (const { name, text } of parseLimits(written).problems)
      context.addIssue({ code: 'custom', path: [name], message: text });
  });
