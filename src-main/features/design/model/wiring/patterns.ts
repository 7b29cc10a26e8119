import { tokenOf, tokensOf } from '#basics/subject/tokens.ts';
import { consumerFilters, type Design, type PlannedConsumer } from '../document.ts';
import { withPatch } from '../edit/items.ts';
import type { Subject } from '../system/system.ts';
import { toPattern } from '../tokens.ts';

/**
 * The indexes of the subject's tokens that form its domain. Empty if the domain is only part of a token, as `order` is
 * in `order-created`.
 */
export function domainTokens({ name, domain }: Subject): number[] {
  const words = domain.split('.');
  const found: number[] = [];
  for (const [at, token] of name.split('.').entries()) if (token === words[found.length]) found.push(at);
  return found.length === words.length ? found : [];
}

/** The subject's tokens up to the end of its domain, such as `{region}.orders`; `null` if it has no such branch. */
export function branchOf(subject: Subject): string | null {
  const last = domainTokens(subject).at(-1);
  const tokens = subject.name.split('.');
  return last === undefined || tokenOf(tokens[last] ?? '').is !== 'literal'
    ? null
    : tokens.slice(0, last + 1).join('.');
}

/**
 * Returns the `>` patterns that match all these subjects, ordered from the widest (their whole domain) to the
 * narrowest.
 *
 * @param isBeyondDomain whether to return those that are wider than the domain instead
 */
export function wildcardsOver(subjects: readonly Subject[], isBeyondDomain = false): string[] {
  const [first] = subjects;
  const branch = first && branchOf(first);
  if (!first || !branch) return [];
  const tokens = tokensOf(first.name);
  return tokens.flatMap(({ is }, at) => {
    const prefix = `${tokens
      .slice(0, at + 1)
      .map(({ text }) => text)
      .join('.')}.`;
    const fits = is === 'literal' && prefix.length > branch.length !== isBeyondDomain;
    return fits && subjects.every(({ name }) => name.startsWith(prefix)) ? [`${prefix}>`] : [];
  });
}

/**
 * Returns the subjects that a stream needs in order to store a planned subject. The server refuses a wildcard as first
 * token, so a placeholder there is replaced with its values.
 */
export function streamPatternsOf({ placeholders }: Design, subject: string): string[] {
  const [first = '', ...rest] = subject.split('.');
  const placeholder = placeholders.find(({ name }) => `{${name}}` === first);
  const values = placeholder?.type === 'enum' ? (placeholder.values ?? []) : [];
  return (values.length === 0 ? [first] : values).map((value) => toPattern([value, ...rest].join('.')));
}

/**
 * Sets the filters of a consumer. Uses `filter_subjects` if there are several filters or the consumer already uses that
 * field, and otherwise `filter_subject`.
 */
export function withFilters(consumer: PlannedConsumer, filters: readonly string[]): PlannedConsumer {
  if (filters.join(' ') === consumerFilters(consumer).join(' ')) return consumer;
  const isList = filters.length > 1 || (filters.length === 1 && (consumer.filter_subjects?.length ?? 0) > 0);
  return withPatch(consumer, {
    filter_subject: isList ? undefined : filters[0],
    filter_subjects: isList ? [...filters] : undefined,
  });
}
