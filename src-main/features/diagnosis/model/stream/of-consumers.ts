import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatFew } from '#basics/text/count.ts';
import { busy } from '../consumer/backlog.ts';
import { isAcking, isAsked, isSingle, nameOf, type ConsumerCase } from '../consumer/case.ts';
import { judgeConsumer, ruleOf } from '../consumer/rules.ts';
import type { Finding } from '../finding.ts';
import { diagnosis, duration } from '../format.ts';
import { RANK } from '../ranking.ts';
import type { Judged } from '../rule.ts';
import { streamFull } from '../stream-full.ts';
import type { StreamCase } from './stream-case.ts';

/* Puts the findings about a stream's consumers into the answer about the stream. */

/** The maximum number of consumers or origins that get a remedy of their own. */
export const MAX_ASKED = 3;

/** Returns the remedy that diagnoses one consumer. */
export const askWhy = (stream: string, consumer: string) => diagnosis(`Diagnose ${consumer}`, stream, consumer);

/** Each consumer with the most that Jetlab knows about it. */
export function bestFacts({ consumers, closer }: StreamCase): ConsumerCase[] {
  return consumers.map((counters) => closer.get(counters.consumer) ?? counters);
}

/** A finding about a consumer, in the answer about its stream. */
export type ConsumerFinding = Finding & { consumer: string };

/** Applies the rules about a consumer to each consumer of the stream. The worst finding comes first. */
export function findingsOfConsumers(context: StreamCase): ConsumerFinding[] {
  const all = bestFacts(context).flatMap((facts) => {
    const known = context.closer.has(facts.consumer) ? 'all' : isSingle(facts) ? 'counters' : 'samples';
    const found = judgeConsumer(facts, known).findings.flatMap((finding) => inStream(finding, facts) ?? []);
    return found.length > 0 && isLeftBehind(facts) ? leftBehind(facts) : found;
  });
  return all.toSorted((a, b) => RANK[a.severity] - RANK[b.severity]);
}

function inStream({ replaces: _, ...finding }: Finding, facts: ConsumerCase): ConsumerFinding | null {
  const rule = ruleOf(finding.code);
  // The stream's own rules report its state and that of its servers.
  if (rule === undefined || !finding.code.startsWith('consumer.') || finding.area === 'servers') return null;
  const byDefault = finding.severity !== 'info' || (facts.second.num_pending > 0 && isAboutDelivery(finding));
  if (!(rule.concernsStream?.(finding, facts) ?? byDefault)) return null;
  const cause = rule.needs === undefined ? `${nameOf(facts)}: ${finding.cause}` : finding.cause;
  // The pause of one consumer does not come before the problems of others.
  const role = finding.role === 'intended' ? 'partial' : finding.role;
  return { ...finding, cause, role, consumer: facts.consumer };
}

const isAboutDelivery = ({ role }: Finding): boolean => role !== 'aside' && role !== 'note';

/** Whether the finding says why a consumer does not get on. One that is only behind does get on. */
export const isStandstill = (finding: Finding): boolean =>
  finding.code.startsWith('consumer.') && finding.code !== busy.code && isAboutDelivery(finding);

/**
 * Whether an ephemeral consumer shows no sign of a client. Clients leave such consumers behind, for example after they
 * list the keys of a bucket. That harms only a work queue, whose messages no other consumer can take.
 */
function isLeftBehind(facts: ConsumerCase): boolean {
  const { config, of } = facts;
  if (config.durable_name || !config.inactive_threshold || of.retention === 'workqueue') return false;
  return !isAsked(facts) && !isAcking(facts);
}

function leftBehind(facts: ConsumerCase): ConsumerFinding {
  return {
    code: 'stream.consumer-idle',
    consumer: facts.consumer,
    role: 'note',
    evidence: [],
    severity: 'info',
    cause: `${nameOf(facts)} is ephemeral, and no client is subscribed or asks.`,
    effect: `The server deletes it after ${duration(facts.config.inactive_threshold)} without one.`,
    ways: [],
  };
}

/** Joins the findings with one code. The worst stands for them, and names the other consumers. */
export function summarize(stream: string, all: readonly ConsumerFinding[]): Judged {
  const findings = [...Map.groupBy(all, ({ code }) => code).values()].flatMap(([first, ...rest]): Finding | [] => {
    if (first === undefined) return [];
    const { consumer, ...finding } = first;
    const others = rest.filter((other) => other.consumer !== consumer);
    const shown = others.slice(0, MAX_ASKED - 1);
    const more = others.length === 0 ? '' : ` Also concerned: ${formatFew(others.map((other) => other.consumer))}.`;
    return {
      ...finding,
      cause: finding.cause + more,
      evidence: [...finding.evidence, ...shown.map((other) => ({ label: other.consumer, value: other.cause }))],
      ways: [...finding.ways, ...[first, ...shown].map((each) => askWhy(stream, each.consumer))],
    };
  });
  return {
    findings,
    checks: findings.map(({ code, cause, evidence }) => ({ code, result: 'found', text: cause, evidence })),
  };
}

/** In a stream that acks empty, a higher limit only postpones a problem that a stalled consumer causes. */
export function withStalledConsumer(findings: readonly Finding[], { retention = 'limits' }: StreamConfig): Finding[] {
  const stalled = findings.find((finding) => isStandstill(finding) && finding.ways.length > 0);
  return findings.map((finding) =>
    stalled && retention !== 'limits' && [finding.code, ...(finding.replaces ?? [])].includes(streamFull.code)
      ? {
          ...finding,
          effect: `${finding.effect} Acks would make room. ${stalled.cause}`,
          ways: [...stalled.ways.slice(0, 1), ...finding.ways],
        }
      : finding,
  );
}
