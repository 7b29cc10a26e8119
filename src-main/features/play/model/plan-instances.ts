import {
  consumerName,
  type Design,
  type PlannedConsumer,
  type PlannedService,
} from '#features/design/model/document.ts';
import { withReaders } from '#features/design/model/edit/service-uses.ts';
import { instanceTokens, Ways } from '#features/design/model/flow/handlers.ts';
import { sampleValue } from '#features/design/model/placeholder.ts';
import { consumerPath, readersOf } from '#features/design/model/system/consumer-readers.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { freeConsumerName } from '#features/design/model/wiring/new-items.ts';
import { withFilters } from '#features/design/model/wiring/patterns.ts';
import type { PlanLine } from './plan.ts';
import { MAX_INSTANCES } from './status.ts';

/** How many instances of a service play. */
export function instancesOf({ instances = 1 }: PlannedService): number {
  return Math.min(instances, MAX_INSTANCES);
}

/** Spells out `per_instance`: a consumer for each instance, and placeholders that have the values of the instances. */
export class Instances {
  readonly design: Design;
  readonly #written: Design;
  /** By the path of each instance's consumer. */
  readonly #owners = new Map<string, { instance: number; plannedName: string }>();

  constructor(written: Design) {
    this.design = this.#written = written;
    const services = (written.services ?? []).filter(({ per_instance: own }) => own?.length);
    if (services.length === 0) return;

    const readers = readersOf(written);
    const ways = new Ways(written);
    let design: Design = { ...written, placeholders: this.#placeholders(services) };
    for (const service of services) {
      for (const consumer of ways.consumersOf(service.name)) {
        if (!service.per_instance?.includes(consumerPath(consumer))) continue;
        const subjects = written.subjects.flatMap(({ subject }) =>
          ways.of(service.name, subject).flatMap((way) => (way.consumer === consumer ? way.arrivesAs : [])),
        );
        const hasOwnSubjects = subjects.some((subject) => instanceTokens(service, subject).length > 0);
        const plannedName = consumerName(consumer);
        for (let instance = 0; instance < instancesOf(service); instance += 1) {
          const name = instance === 0 ? plannedName : freeConsumerName(design, consumer.stream, plannedName);
          const named: PlannedConsumer = {
            ...consumer,
            [consumer.durable_name === undefined ? 'name' : 'durable_name']: name,
          };
          const own = hasOwnSubjects
            ? withFilters(
                named,
                subjects.map((subject) => this.#subjectOf(service, subject, instance)),
              )
            : named;
          const others = design.consumers.filter((other) => other !== consumer);
          design = { ...design, consumers: [...others, own] };
          readers.set(consumerPath(own), service.name);
          this.#owners.set(consumerPath(own), { instance, plannedName });
        }
      }
    }
    this.design = withReaders(design, readers, []);
  }

  /** Says on a line which instance reads it, or which subject each instance subscribes to. */
  mark(line: PlanLine): PlanLine {
    const {
      consumer,
      subjects: [subject = ''],
      readers,
    } = line;
    const owner = consumer && this.#owners.get(`${consumer.stream}/${consumer.name}`);
    if (owner) return { ...line, instance: owner.instance, consumer: { ...consumer, plannedName: owner.plannedName } };
    const service = this.#written.services?.find(({ name }) => readers.includes(name));
    if (line.through.kind !== 'core' || !service || instanceTokens(service, subject).length === 0) return line;
    return {
      ...line,
      ownSubjects: Array.from({ length: instancesOf(service) }, (_, at) => this.#subjectOf(service, subject, at)),
    };
  }

  #subjectOf(service: PlannedService, subject: string, instance: number): string {
    const own = instanceTokens(service, subject);
    return toPattern(
      subject
        .split('.')
        .map((token) => (own.includes(token) ? this.#valueOf(token, instance) : token))
        .join('.'),
    );
  }

  #valueOf(token: string, instance: number): string {
    const name = token.slice(1, -1);
    return sampleValue(
      this.#written.placeholders.find((other) => other.name === name) ?? { name, type: 'string' },
      instance,
    );
  }

  #placeholders(services: readonly PlannedService[]): Design['placeholders'] {
    const tokens = services.flatMap((service) =>
      (service.per_instance ?? [])
        .filter((entry) => entry.startsWith('{'))
        .map((token) => ({ token, count: instancesOf(service) })),
    );
    const own = [...Map.groupBy(tokens, ({ token }) => token)].map(([token, uses]) => {
      const values = Array.from({ length: Math.max(...uses.map(({ count }) => count)) }, (_, at) =>
        this.#valueOf(token, at),
      );
      return { name: token.slice(1, -1), type: 'enum' as const, values: [...new Set(values)] };
    });
    return [...this.#written.placeholders.filter(({ name }) => own.every((other) => other.name !== name)), ...own];
  }
}
