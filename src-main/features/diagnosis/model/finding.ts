import { z } from 'zod';
import { CheckResult, Figure } from '#basics/check/check-result.ts';
import type { PlainNats } from '#features/codegen/model/nats-command.ts';
import type { PlainCommand } from '#features/codegen/model/shown-command.ts';
import { NextDelivery } from '#features/consumer/model/next-delivery.ts';
import { PublishOutcome } from '#features/message/model/publish-outcome.ts';

/** A suggested fix: an action in the window, a command, or only advice. */
export const Remedy = z.object({
  text: z.string(),
  /** The Jetlab command for the remedy. Show it with `commandOn`, which adds the target. */
  command: z.custom<PlainCommand>((value) => typeof value === 'string').nullable(),
  /** The `nats` CLI equivalent, if there is one. Show it with `natsOn`. */
  nats: z.custom<PlainNats>(Array.isArray).nullable().optional(),
  /** The arguments of `command`. Code reads these, never the printed command. */
  words: z.array(z.string()).optional(),
  /** Set if the remedy before it does not end the problem without this one. */
  isNextStep: z.literal(true).optional(),
  /** Set if it only looks for the servers that are away, so that a known fault gives a better remedy. */
  seeks: z.enum(['servers', 'origin']).optional(),
  /** The window action that applies the remedy: its id, and the asset that it acts on. */
  action: z.object({ id: z.string(), on: z.record(z.string(), z.string()) }).optional(),
});
export type Remedy = z.infer<typeof Remedy>;

/**
 * What a finding means for the others about the same asset. One without a role explains the problem in full.
 *
 * - `intended`: it stops all deliveries on purpose. It comes first, although it is no problem.
 * - `partial`: it explains the problem, but another cause can apply too.
 * - `aside`: messages are lost, repeated or refused. That does not explain why waiting ones are not delivered.
 * - `note`: like `aside`, but as `info` it is true of many healthy assets.
 * - `closing`: what is left to say if no cause was found.
 */
export const Role = z.enum(['intended', 'partial', 'aside', 'note', 'closing']);

/** What a finding points to: servers that do not reach each other, a missing client, or missing acks. */
export const Area = z.enum(['servers', 'clients', 'acks']);

/** A cause of a problem, with its evidence. */
export const Finding = z.object({
  /** The id of the cause, which stays stable for scripts: `consumer.paused`. */
  code: z.string(),
  /** `critical`: something does not work. `warning`: it works, but not as it should. `info`: a fact that may matter. */
  severity: z.enum(['critical', 'warning', 'info']),
  /** The cause, in one sentence. */
  cause: z.string(),
  /** The figures from the servers that support the finding, as labelled values. */
  evidence: z.array(Figure),
  /** When the problem began, in milliseconds since the epoch; `null` if no server reports it. */
  since: z.number().nullable().optional(),
  /** What the problem means for the clients. */
  effect: z.string(),
  /** The first one is the action that ends the problem. */
  ways: z.array(Remedy),
  role: Role.optional(),
  area: Area.optional(),
  /** The codes of findings that say less about the same state, and are left out beside this one. */
  replaces: z.array(z.string()).readonly().optional(),
});
export type Finding = z.infer<typeof Finding>;

/** The result of diagnosing one asset. The first finding is the main cause; the others also apply. */
export const Verdict = z.object({
  /** The asset that was diagnosed: `ORDERS/billing`. */
  about: z.string(),
  /** When the figures were read, in milliseconds since the epoch. */
  at: z.number(),
  /** The messages received, stored and removed, from the servers' counters alone. Empty for a node or a publish. */
  balance: z.array(Figure),
  findings: z.array(Finding),
  /** What else may matter: settings, recent changes, other readers, and errors in the servers' answers. */
  facts: z.array(Figure),
  /** The result of each check, with the code of the finding that it looks for. Checks without a result are left out. */
  checks: z.array(z.intersection(z.object({ code: z.string() }), CheckResult)),
  /** For a consumer: what a client would get from a pull now. */
  next: NextDelivery.optional(),
  /** What a publish would do. Only set in the diagnosis of a publish. */
  outcome: PublishOutcome.optional(),
});
export type Verdict = z.infer<typeof Verdict>;
