import { consumerFields } from '#features/config/model/consumer/index.ts';
import { streamFields } from '#features/config/model/stream/index.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import { emptyDesign, isServerField, type Design } from '#features/design/model/document.ts';
import type { LintRuleId } from '#features/design/model/lint/catalogue.ts';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import type { ViolationTarget } from '#features/design/model/lint/violation.ts';
import type { ApplyStep } from './apply-plan.ts';

/** The lint rules that predict a refusal by the server. */
const REFUSALS: ReadonlySet<LintRuleId> = new Set(['config-refused', 'name-refused', 'overlap', 'work-queue-filters']);

/**
 * Marks a step as refused if lint predicts that the server will refuse it. The apply then does not begin, so no earlier
 * step has to be rolled back. To let the server decide instead, a design can lower the severity of the lint rule.
 */
export function withLintRefusals(steps: readonly ApplyStep[], { streams, consumers, lint }: Design): ApplyStep[] {
  if (steps.length === 0) return [];
  const changed = new Set(steps.filter(({ does }) => does !== 'delete').map(({ id }) => id));
  const errors = lintDesign({ ...emptyDesign('assets'), streams, consumers, lint }).filter(
    ({ rule, severity }) => severity === 'error' && REFUSALS.has(rule),
  );
  // An overlap error concerns two streams. Assign it to the step of whichever stream this apply changes.
  const byStep = Map.groupBy(errors, ({ target, also }) => [target, ...also].map(idOf).find((id) => changed.has(id)));
  return steps.map((step) => {
    const texts = byStep.get(step.id)?.map(({ text }) => text.replace(/\.$/, ''));
    if (texts === undefined) return step;
    return { ...step, refused: step.refused.length > 0 ? step.refused : texts, isInvalid: true };
  });
}

function idOf(target: ViolationTarget): string {
  if (target.is === 'consumer') return `consumer:${target.stream}/${target.consumer}`;
  return target.is === 'stream' ? `stream:${target.stream}` : '';
}

/**
 * Finds the fields of streams and consumers that neither Jetlab nor the servers know, with their paths in the design.
 */
export function unknownConfigFields(design: Design, live: LiveAssets): [list: string, at: number, field: string][] {
  const fields = { streams: streamFields, consumers: [...consumerFields, { name: 'stream' }] };
  return (['streams', 'consumers'] as const).flatMap((list) => {
    const known = new Set([...fields[list].map(({ name }) => name), ...live[list].flatMap((own) => Object.keys(own))]);
    return design[list].flatMap((item, at) =>
      Object.keys(item)
        .filter((field) => isServerField(field) && !known.has(field))
        .map((field): [string, number, string] => [list, at, field]),
    );
  });
}
