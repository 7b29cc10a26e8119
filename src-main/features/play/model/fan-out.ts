import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import type { Design } from '#features/design/model/document.ts';
import { fanOutOf } from '#features/design/model/flow/rates.ts';
import { playError } from './errors.ts';
import { instancesOf } from './plan-instances.ts';
import type { Publication } from './plan.ts';
import type { Knobs } from './status.ts';

/** The most that one message may cause. A lower rate does not help against more, because it all comes at once. */
const MAX = { messages: 100_000, bytes: 200_000_000 };

/** What one message of a publication causes through all handlers, by the publication's key. */
export type FanOut = Record<string, typeof MAX>;

/**
 * Computes the fan-out of a design with the knobs that the user has set.
 *
 * @throws JetlabError `play-refused` if a message causes more than Play can follow
 */
export function requireFanOut(
  design: Design,
  publications: readonly Publication[],
  knobsOf: (service: string) => Partial<Knobs>,
): FanOut {
  const services = (design.services ?? []).map((service) => {
    const { instances = instancesOf(service), failShare } = knobsOf(service.name);
    const handles = service.handles?.map(({ fails, ...handler }) =>
      failShare === undefined && fails !== undefined ? { ...handler, fails } : handler,
    );
    return { ...service, instances, ...(handles && { handles }) };
  });
  const nameOf = ({ element }: Publication): string => element.slice(element.indexOf(' ') + 1);
  const sizes = new Map(publications.map((own) => [nameOf(own), Math.max(own.size, own.text?.length ?? 0)]));
  const messages = fanOutOf({ ...design, services }, () => 1);
  const bytes = fanOutOf({ ...design, services }, (name) => sizes.get(name) ?? 0);

  const fanOut: FanOut = {};
  for (const publication of publications) {
    const caused = { messages: messages.get(nameOf(publication)) ?? 0, bytes: bytes.get(nameOf(publication)) ?? 0 };
    if (caused.messages > MAX.messages || caused.bytes > MAX.bytes) throw refusal(publication.name, caused);
    if (caused.messages > 0) fanOut[publication.key] = caused;
  }
  return fanOut;
}

function refusal(name: string, { messages, bytes }: typeof MAX): Error {
  const amount = Number.isFinite(messages)
    ? `${formatCount(Math.round(messages))} more, with ${formatBytes(bytes)}`
    : 'more without end';
  return playError('play-refused', {
    reason: `One message of ${name} causes ${amount}. Play follows at most ${formatCount(MAX.messages)}, with ${formatBytes(MAX.bytes)}.`,
    help: 'Lower the count or the size of what the handlers send, or the instances that each get a copy.',
  });
}
