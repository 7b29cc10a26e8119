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
  const { headers, others = 0, otherHeaders = [], ackOf, otherAcks = 0 } = result;
  const first = mockIn(headers);
  if (others === 0) return first === null ? null : `The mock ${first} answered.`;
  const mocks = otherHeaders.flatMap((header) => mockIn(header) ?? []);
  const services = Math.max(0, otherHeaders.length - mocks.length - otherAcks);
  const untold = others - mocks.length - services - otherAcks;
  const later = [
    ...mocks.map((name) => `the mock ${name}`),
    ...(services === 0 ? [] : [services === 1 ? 'a real service' : `${formatCount(services)} real services`]),
    ...(otherAcks === 0 ? [] : ['a stream']),
    ...(untold === 0 ? [] : [`${formatCount(untold)} more`]),
  ];
  const who = first !== null ? `The mock ${first}` : ackOf === undefined ? 'A real service' : `The stream ${ackOf}`;
  return `${who} answered first, and that answer counts. Then ${later.join(' and ')} answered too.`;
}

function mockIn(headers: readonly (readonly [string, string])[]): string | null {
  return headers.find(([name]) => name === MOCK_HEADER)?.[1] ?? null;
}
