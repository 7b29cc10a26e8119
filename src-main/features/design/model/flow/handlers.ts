import { isSubset } from '#basics/subject/subject.ts';
import {
  subscriberName,
  subscriberQueue,
  type Design,
  type PlannedConsumer,
  type PlannedHandler,
  type PlannedService,
  type PlannedSubject,
} from '../document.ts';
import { consumerPath, readersOf } from '../system/consumer-readers.ts';
import { isBucket } from '../system/core-readers.ts';
import { SubjectRoutes } from '../system/routes.ts';
import { toPattern } from '../tokens.ts';
import { millisOf, shareOf } from './quantities.ts';

/** The fields of a handler that list outputs, in the order in which it sends them. */
export const VERBS = ['requests', 'publishes', 'puts'] as const;
export type Verb = (typeof VERBS)[number];
export type PlannedOutput = NonNullable<PlannedHandler[Verb]>[number];

/** An entry of `handles`, with its names looked up in the design. */
export interface Handler {
  service: string;
  /** Its input as the file writes it. */
  input: string;
  /** What `input` names; `null` if the design has no such thing. */
  kind: 'subjects' | 'consumer' | 'bucket' | null;
  /** The planned subjects that it handles. Each subject has at most one handler in a service. */
  subjects: string[];
  workMs: number;
  /** From 0 to 1. */
  failShare: number;
  outputs: Output[];
  /** The outputs that the design does not have, as the file writes them. */
  unknown: Output[];
}

export interface Output {
  verb: Verb;
  /** A planned subject, or the stream of a bucket. */
  target: string;
  /** How many of them one input causes on average. */
  perInput: number;
}

/** One way by which a service gets a subject. */
export interface Way {
  /** `null` for core NATS. */
  consumer: PlannedConsumer | null;
  /** The name of the subject on this way, after mappings and transforms. */
  arrivesAs: string;
}

/** Finds out how the services of a design get its subjects. */
export class Ways {
  readonly #routes: SubjectRoutes<{ name: string; config: Design['streams'][number] }>;
  readonly #consumers: Map<string | null | undefined, PlannedConsumer[]>;

  constructor(design: Design) {
    const readers = readersOf(design);
    this.#routes = new SubjectRoutes(
      design,
      design.streams.map((config) => ({ name: config.name, config })),
    );
    this.#consumers = Map.groupBy(design.consumers, (consumer) => readers.get(consumerPath(consumer)));
  }

  consumersOf(service: string): readonly PlannedConsumer[] {
    return this.#consumers.get(service) ?? [];
  }

  /** The consumers of a service that deliver a subject, or else core NATS. */
  of(service: string, subject: string): Way[] {
    const ways = this.#routes.chainsOf(subject).flatMap(({ stores, storedAs }) =>
      this.consumersOf(service)
        .filter((own) => own.stream === stores.at(-1)?.name && this.#routes.takes(own, storedAs))
        .map((consumer) => ({ consumer, arrivesAs: storedAs })),
    );
    return ways.length > 0 ? ways : [{ consumer: null, arrivesAs: subject }];
  }

  /** The pairs of planned subjects that a mapping joins. */
  mappingsBetween(subjects: readonly PlannedSubject[]): { from: string; to: string }[] {
    return this.#routes
      .mappingsBetween(subjects.map(({ subject }) => ({ name: subject })))
      .map(({ from, to }) => ({ from: from.name, to: to.name }));
  }
}

const known = new WeakMap<Design, readonly Handler[]>();

/** Whether a service of the design says what it does for an input. */
export function hasHandlers({ services = [] }: Design): boolean {
  return services.some(({ handles = [] }) => handles.length > 0);
}

/** The handlers of all services, in the order of the file. */
export function handlersOf(design: Design): readonly Handler[] {
  if (!hasHandlers(design)) return [];
  const handlers = known.get(design) ?? readHandlers(design);
  known.set(design, handlers);
  return handlers;
}

/** The subject or bucket that an entry of `requests`, `publishes` or `puts` names. */
export function targetOf(output: PlannedOutput): string {
  return typeof output === 'string' ? output : String(output.subject ?? output.bucket);
}

/** The queue group in which a service subscribes to a subject; `null` if it has none. */
export function queueOf({ subscribers = [] }: PlannedSubject, service: string): string | null {
  const subscriber = subscribers.find((item) => subscriberName(item) === service);
  return subscriber === undefined ? null : subscriberQueue(subscriber);
}

/** The placeholders of a subject of which each instance of the service has a value of its own, with their braces. */
export function instanceTokens({ per_instance: own = [] }: PlannedService, subject: string): string[] {
  return subject.split('.').filter((token) => token.startsWith('{') && own.includes(token));
}

function readHandlers(design: Design): Handler[] {
  const ways = new Ways(design);
  const buckets = new Set(design.streams.map(({ name }) => name).filter(isBucket));
  const names = new Set(design.subjects.map(({ subject }) => subject));
  const byPattern = new Map(design.subjects.toReversed().map(({ subject }) => [toPattern(subject), subject]));
  const subjectNamed = (name: string) => (names.has(name) ? name : byPattern.get(toPattern(name)));

  const inputOf = (service: string, input: string): Pick<Handler, 'kind' | 'subjects'> & { rank: number } => {
    const exact = subjectNamed(input);
    if (exact !== undefined) return { kind: 'subjects', subjects: [exact], rank: 0 };
    if (buckets.has(input)) return { kind: 'bucket', subjects: [], rank: 0 };
    const consumer = ways.consumersOf(service).find((own) => consumerPath(own) === input);
    if (consumer !== undefined) {
      const subjects = [...names].filter((name) => ways.of(service, name).some((way) => way.consumer === consumer));
      return { kind: 'consumer', subjects, rank: 2 };
    }
    const matches = design.subjects.filter(({ subject }) => isSubset(toPattern(subject), toPattern(input)));
    // A wildcard must not subscribe the service to what the filter of its consumer leaves out.
    const got = matches.filter(
      ({ subject, subscribers = [] }) =>
        subscribers.map(subscriberName).includes(service) || ways.of(service, subject)[0]?.consumer,
    );
    const subjects = (got.length > 0 ? got : matches).map(({ subject }) => subject);
    return { kind: subjects.length > 0 ? 'subjects' : null, subjects, rank: 1 };
  };

  return (design.services ?? []).flatMap(({ name: service, handles = [] }) => {
    const inputs = handles.map(({ input }) => inputOf(service, input));
    // The most exact input gets a subject: its own name, then a wildcard, then a consumer.
    const taken = new Set<string>();
    for (const input of inputs.toSorted((a, b) => a.rank - b.rank))
      input.subjects = input.subjects.filter((subject) => !taken.has(subject) && taken.add(subject));

    return handles.map((planned, at): Handler => {
      const { input, work = '0', fails = 0 } = planned;
      const { kind = null, subjects = [] } = inputs[at] ?? {};
      const [outputs, unknown]: [Output[], Output[]] = [[], []];
      for (const verb of VERBS) {
        for (const output of planned[verb] ?? []) {
          const written = targetOf(output);
          const target = verb === 'puts' ? (buckets.has(written) ? written : undefined) : subjectNamed(written);
          const perInput = typeof output === 'string' ? 1 : shareOf(output.share ?? 1) * (output.count ?? 1);
          (target === undefined ? unknown : outputs).push({ verb, target: target ?? written, perInput });
        }
      }
      return { service, input, kind, subjects, workMs: millisOf(work), failShare: shareOf(fails), outputs, unknown };
    });
  });
}
