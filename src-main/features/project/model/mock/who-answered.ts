import { formatCountOf } from '#basics/text/count.ts';
import type { PublishResult } from '#features/message/model/publish.ts';

/** Every answer of a mock has this header, with the name of the mock. */
export const MOCK_HEADER = 'Jetlab-Mock';
/** Marks the error 400 that a mock sends by itself, when its file has no answer that it can give. */
export const FALLBACK_HEADER = 'Jetlab-Mock-Fallback';

/**
 * Returns a sentence that says who answered a request. Returns `null` unless a mock answered or there were several
 * replies. It counts replies and not services, because Jetlab cannot tell whether two replies come from the same
 * service.
 */
export function whoAnswered(result: PublishResult | null): string | null {
  if (result?.at !== 'replied') return null;
  const { headers, others = 0, otherHeaders = [], ackOf, otherAcks = 0 } = result;
  const first = mockIn(headers);
  if (others === 0) return first === null ? null : `The mock ${first} answered.`;
  const mocks = otherHeaders.flatMap((header) => mockIn(header) ?? []);
  // Cap the count, because a mock's reply can look like an ack and must not be counted twice.
  const acks = Math.min(otherAcks, others - mocks.length);
  const real = Math.max(0, otherHeaders.length - mocks.length - acks);
  const untold = others - mocks.length - real - acks;
  const later = [
    ...[...Map.groupBy(mocks, (name) => name)].map(
      ([name, all]) => `${formatCountOf(all.length, 'answer')} of the mock ${name}`,
    ),
    ...(real === 0 ? [] : [formatCountOf(real, 'real answer')]),
    ...(acks === 0 ? [] : [formatCountOf(acks, 'stream ack')]),
    ...(untold === 0 ? [] : [formatCountOf(untold, 'more answer')]),
  ];
  const who = first !== null ? `The mock ${first}` : ackOf === undefined ? 'A real service' : `The stream ${ackOf}`;
  return `${who} answered first, and that answer counts. Then came ${later.join(' and ')}.`;
}

function mockIn(headers: readonly (readonly [string, string])[]): string | null {
  return headers.find(([name]) => name === MOCK_HEADER)?.[1] ?? null;
}
