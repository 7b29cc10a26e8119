import { formatCount } from '#domain/text/count.ts';
import type { PublishResult } from '#features/message/model/publish.ts';

/** Every answer of a mock has this header, with the name of the mock. */
export const MOCK_HEADER = 'Jetlab-Mock';

/**
 * Returns a sentence that says who answered a request. Returns `null` unless a mock answered or there were several
 * replies.
 */
export function whoAnswered(result: PublishResult | null): string | null {
  if (result?.at !== 'replied') return null;
  const { headers, others = 0, otherHeaders = [] } = result;
  const first = mockIn(headers);
  if (others === 0) return first === null ? null : `The mock ${first} answered.`;
  const mocks = otherHeaders.flatMap((header) => mockIn(header) ?? []);
  const services = otherHeaders.length - mocks.length;
  const untold = others - otherHeaders.length;
  const later = [
    ...mocks.map((name) => `the mock ${name}`),
    ...(services === 0 ? [] : [services === 1 ? 'a real service' : `${formatCount(services)} real services`]),
    ...(untold === 0 ? [] : [`${formatCount(untold)} more`]),
  ];
  return `${first === null ? 'A real service' : `The mock ${first}`} answered first, and that answer counts. Then ${later.join(' and ')} answered too.`;
}

function mockIn(headers: readonly (readonly [string, string])[]): string | null {
  return headers.find(([name]) => name === MOCK_HEADER)?.[1] ?? null;
}
