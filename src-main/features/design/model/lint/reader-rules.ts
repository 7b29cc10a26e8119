import type { Design, PlannedSubject } from '../document.ts';
import { changeBetween } from '../edit/change.ts';
import { USE_FIELDS, withService, withUses } from '../edit/service-uses.ts';
import { consumerPath, serviceNames } from '../system/consumer-readers.ts';
import { coreReaders, isBucket } from '../system/core-readers.ts';
import { systemOf } from '../system/system.ts';
import { readThroughConsumer } from '../wiring/cures.ts';
import type { Fix, RuleResult, ViolationTarget } from './violation.ts';

/**
 * The parts of a design, besides its subjects, that decide whether a service gets a subject over core NATS or through a
 * consumer.
 */
const ROUTING = ['streams', 'consumers', 'mappings', 'placeholders', 'services'] as const;

/**
 * Finds the services that get a loss-critical subject only over core NATS. Caches the violations of a subject until
 * that subject, a part of the design in `ROUTING`, or the set of service names changes.
 */
export class CoreReaderLint {
  #design: Design | null = null;
  #services = '';
  #known = new WeakMap<PlannedSubject, readonly RuleResult[]>();
  #coreReadersOf: ((subject: PlannedSubject) => string[]) | null = null;

  check(design: Design): RuleResult[] {
    // Include the service names in the cache check, because a new service becomes the reader of a consumer that is
    // named after it.
    const names = serviceNames(design);
    const services = [...names].join('\n');
    if (services !== this.#services || ROUTING.some((field) => this.#design?.[field] !== design[field])) {
      this.#known = new WeakMap();
      this.#coreReadersOf = null;
    }
    this.#design = design;
    this.#services = services;
    const all: RuleResult[] = [];
    for (const subject of design.subjects) {
      // Skip requests: they are meant to use core NATS, and the sender notices if there is no reply.
      if (subject.durability !== 'loss-critical' || subject.kind === 'request' || !subject.subscribers) continue;
      let reported = this.#known.get(subject);
      if (reported === undefined) {
        this.#coreReadersOf ??= coreReaders(design);
        reported = this.#coreReadersOf(subject).map((service) => overCore(subject.subject, service));
        this.#known.set(subject, reported);
      }
      all.push(...reported);
    }
    return all;
  }
}

/** Finds the entries of `reads`, `puts` and `watches` that name nothing in the design. */
export function checkUses({ services = [], streams, consumers }: Design): RuleResult[] {
  const paths = new Set(consumers.map(consumerPath));
  const buckets = new Set(streams.map(({ name }) => name).filter(isBucket));
  return services.flatMap((service) =>
    USE_FIELDS.flatMap((field) =>
      (service[field] ?? []).flatMap((use): RuleResult[] => {
        if ((field === 'reads' ? paths : buckets).has(use)) return [];
        const [stream = '', consumer] = use.split('/');
        const target: ViolationTarget =
          consumer === undefined ? { is: 'stream', stream } : { is: 'consumer', stream, consumer };
        const text =
          field === 'reads'
            ? `${service.name} reads ${use}, but the design has no such consumer. Write it as STREAM/consumer.`
            : `${service.name} ${field === 'puts' ? 'puts into' : 'watches'} ${use}, but the design has no such bucket. Write it as KV_name or OBJ_name.`;
        return [
          { rule: 'unknown-use', target, service: service.name, text, fixes: [removeUse(service.name, field, use)] },
        ];
      }),
    ),
  );
}

function overCore(subject: string, service: string): RuleResult {
  const fix: Fix = {
    title: 'Read it through a consumer',
    safe: false,
    change: (design) => {
      const outcome = readThroughConsumer({ design, system: systemOf(design) }, subject, service);
      return 'offers' in outcome ? outcome.offers[0].edit().change : { title: outcome.refusal.reason, steps: [] };
    },
  };
  return {
    rule: 'critical-over-core',
    target: { is: 'subject', subject },
    service,
    text: `${subject} is loss-critical, but ${service} gets it over core NATS, and misses it while it is not connected.`,
    fixes: [fix],
  };
}

function removeUse(name: string, field: (typeof USE_FIELDS)[number], use: string): Fix {
  const title = `Remove ${use} from ${name}`;
  return {
    title,
    safe: false,
    change: (design) =>
      changeBetween(
        design,
        withService(design, name, (service) =>
          withUses(
            service,
            field,
            (service[field] ?? []).filter((other) => other !== use),
          ),
        ),
        title,
      ),
  };
}
