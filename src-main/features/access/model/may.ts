import { z } from 'zod';
import { mayPublish, maySubscribe, type Decision } from '#basics/subject/permission.ts';
import { hasWildcard } from '#basics/subject/subject.ts';
import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';

const Verdict = z.object({
  allowed: z.boolean(),
  /** The reason for the result, such as "orders.> is allowed". */
  because: z.string(),
});

export const AccessAnswer = z.object({
  user: z.string(),
  account: z.string(),
  subject: z.string(),
  /** `publish` is `null` for a subject with wildcards, which no client can publish to. */
  rules: z.object({ publish: Verdict.nullable(), subscribe: Verdict }),
  /**
   * What a running server allowed when Jetlab tried the subject. `problem` says why that test could not be made. `null`
   * if no server runs.
   */
  server: z
    .object({ node: z.string(), publish: z.boolean().nullable(), subscribe: z.boolean() })
    .or(z.object({ problem: z.string() }))
    .nullable(),
});
export type AccessAnswer = z.infer<typeof AccessAnswer>;

/** Evaluates whether the role's permissions allow publishing and subscribing to a subject. */
export function rulesFor(role: PlannedRole, subject: string): AccessAnswer['rules'] {
  const { publish, subscribe, allow_responses: responses } = role;
  const permissions = { publish, subscribe, allowResponses: responses !== undefined && responses !== false };
  return {
    publish: hasWildcard(subject) ? null : verdict(mayPublish(permissions, subject)),
    subscribe: verdict(maySubscribe(permissions, subject)),
  };
}

/**
 * Returns a sentence that names the permissions that this user lacks for running Jetlab's sample client programs;
 * `null` if the user has them all.
 */
export function lacksForPrograms(role: PlannedRole): string | null {
  const refused = (what: 'publish' | 'subscribe', ...subjects: string[]): string[] => {
    const found = subjects.filter((subject) => rulesFor(role, subject)[what]?.allowed === false);
    return found.length === 0 ? [] : [`${what} to ${found.join(' or ')}`];
  };
  const lacks = [
    ...refused('publish', '$JS.API.INFO', '$JS.API.STREAM.INFO.ORDERS', 'orders.created'),
    ...refused('subscribe', '_INBOX.>', 'orders.>'),
  ];
  return lacks.length === 0
    ? null
    : `The programs need more permissions: ${role.name} may not ${lacks.join(', and not ')}.`;
}

function verdict({ allowed, by, because, except }: Decision): z.infer<typeof Verdict> {
  const but = except.length === 0 ? '' : `, except for ${except.join(', ')}`;
  const words = {
    'no-permissions': 'there are no limits',
    allow: by === null ? 'nothing denies it' : `${by} is allowed`,
    'not-in-allow': 'no allowed subject covers it',
    deny: `${by} is denied`,
    response: 'it answers a request',
  };
  return { allowed, because: `${words[because]}${but}` };
}
