import { z } from 'zod';
import type { Design } from '#features/design/model/document.ts';
import { queueOf } from '#features/design/model/flow/handlers.ts';
import { serviceNames } from '#features/design/model/system/consumer-readers.ts';
import { inputElement, type System } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { Line } from '#features/design/model/wiring/offer.ts';
import type { DesignNames } from './running.ts';

/** One thing that a service does. A design and the running programs are compared as lists of these. */
export const Use = z.object({
  service: z.string(),
  verb: z.enum(['reads', 'subscribes', 'watches', 'requests', 'publishes', 'puts']),
  /** A subject, a consumer as `STREAM/name`, or the stream of a bucket. */
  target: z.string(),
  /** The input that causes an output; `null` if there is none, or if that is unknown. */
  input: z.string().nullable(),
  /** Set for a subscription that a design puts into a queue group. */
  isQueued: z.boolean().optional(),
});
export type Use = z.infer<typeof Use>;

const WORDS: Record<Use['verb'], string> = {
  reads: 'reads the consumer',
  subscribes: 'subscribes to',
  watches: 'watches',
  requests: 'asks',
  publishes: 'publishes',
  puts: 'puts into',
};

/** "shipping publishes mail.send for each payments.{id}.captured". */
export function describeUse({ service, verb, target, input, isQueued }: Use): string {
  return `${service} ${WORDS[verb]} ${target}${isQueued ? ' in a queue group' : ''}${input === null ? '' : `${verb === 'reads' ? ', and gets' : ' for each'} ${input}`}`;
}

/** The line of the canvas that stands for a use. */
export function lineOfUse({ service, verb, target, input }: Use): Line {
  const own = `service ${service}` as const;
  if (verb === 'reads') return { from: `consumer ${target}`, to: own };
  if (verb === 'subscribes' || verb === 'watches')
    return { from: `${verb === 'watches' ? 'stream' : 'subject'} ${target}`, to: own };
  return {
    from: input === null ? own : inputElement({ service, input }),
    to: `${verb === 'puts' ? 'stream' : 'subject'} ${target}`,
  };
}

export function namesOf(design: Design): DesignNames {
  return { patterns: design.subjects.map(({ subject }) => toPattern(subject)), services: [...serviceNames(design)] };
}

/** What the services of a design do. External systems are left out, because they do not connect to the lab. */
export function usesOf({ services, subjects, routes, stores, bucketUses, handlers }: System): Use[] {
  const caused = handlers.flatMap(({ service, input, outputs }) =>
    outputs.map(({ verb, target }): Use => ({ service, verb, target, input })),
  );
  const isOwn = (service: string, target: string): boolean =>
    !caused.some((use) => use.service === service && use.target === target);
  const all: Use[] = [
    ...subjects.flatMap(({ name: target, planned: { kind, publishers = [] } }) =>
      publishers
        .filter((service) => isOwn(service, target))
        .map((service): Use => ({ service, verb: kind === 'request' ? 'requests' : 'publishes', target, input: null })),
    ),
    ...stores.flatMap(({ name: stream, consumers }) =>
      consumers.flatMap(({ name, service }): Use[] =>
        service ? [{ service: service.name, verb: 'reads', target: `${stream}/${name}`, input: null }] : [],
      ),
    ),
    ...routes.flatMap(({ subject, stores: through, consumer, reader }): Use[] => {
      if (reader === null || consumer !== null) return [];
      const bucket = through.at(-1);
      return [
        {
          service: reader.name,
          verb: bucket ? 'watches' : 'subscribes',
          target: (bucket ?? subject).name,
          input: null,
          isQueued: !bucket && queueOf(subject.planned, reader.name) !== null,
        },
      ];
    }),
    ...bucketUses.flatMap(({ service: { name: service }, store: { name: target }, use }): Use[] =>
      use === 'watch' || isOwn(service, target)
        ? [{ service, verb: use === 'put' ? 'puts' : 'watches', target, input: null }]
        : [],
    ),
    ...caused,
  ];
  const external = new Set(services.flatMap(({ name, isExternal }) => (isExternal ? name : [])));
  return [...new Map(all.map((use) => [describeUse(use), use])).values()].filter(
    ({ service }) => !external.has(service),
  );
}
