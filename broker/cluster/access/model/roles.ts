import { z } from 'zod';

/*
 * Permissions and subject mappings, with the server's field names. Both the lab's access settings and designs use them.
 */

const names = z.array(z.string());
const share = z.number().min(0).max(100);

export const MappingTarget = z.looseObject({
  subject: z.string().min(1),
  weight: share.optional().describe('Percent of the messages; all of them unless given.'),
  cluster: z.string().optional(),
});
export type MappingTarget = z.infer<typeof MappingTarget>;

/** A subject mapping of the account. The server applies it when a client publishes, before streams get the message. */
export const PlannedMapping = z.looseObject({
  subject: z.string().min(1),
  to: z.array(MappingTarget),
  account: z.string().optional().describe('One of accounts; the first of them unless given.'),
});
export type PlannedMapping = z.infer<typeof PlannedMapping>;

export const PermissionList = z.looseObject({ allow: names.optional(), deny: names.optional() });
export type PermissionList = z.infer<typeof PermissionList>;

/**
 * A role: the permissions of one NATS user. In a design, a service without an assigned role uses the role that is named
 * like the service.
 */
export const PlannedRole = z.looseObject({
  name: z.string().min(1),
  description: z.string().optional(),
  members: names.optional().describe('Publishers and subscribers that act under this role.'),
  publish: PermissionList.optional(),
  subscribe: PermissionList.optional().describe('"subject queue" allows or denies one queue group.'),
  allow_responses: z
    .union([z.boolean(), z.looseObject({ max: z.number().int().optional(), expires: z.string().optional() })])
    .optional()
    .describe('May answer the requests that it received.'),
  account: z.string().optional().describe('One of accounts; the first of them unless given.'),
});
export type PlannedRole = z.infer<typeof PlannedRole>;

/** The environment variable with the password of a user. */
export function passwordVariable(user: string): string {
  return `PASSWORD_${user.replace(/[^A-Za-z0-9]+/g, '_').toUpperCase()}`;
}
