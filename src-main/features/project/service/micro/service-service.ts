import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection } from '@nats-io/transport-node';
import { subjectsCollide } from '#basics/subject/subject.ts';
import type { OutputOf } from '#features/contracts.ts';
import type { SchemaVerdict } from '#features/message/model/payload-schema.ts';
import { schemaFields } from '#features/message/service/payload/schema/schema-fields.ts';
import { jsonRules, SchemaRegistry } from '#features/message/service/payload/schema/schema-registry.ts';
import type { Target } from '#features/target/service/target.ts';
import { openTaskConnection } from '#features/target/service/task-connection.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { service as part } from '../../contract/service.ts';
import { changesOf, workOf } from '../../model/micro/between-polls.ts';
import { afterPoll, totalsOf, type EndpointPoint, type FoundServices } from '../../model/micro/service.ts';
import type { NamedSubject } from '../request/known-subjects.ts';
import type { SecretMask } from '../request/mask-secrets.ts';
import { findServices, instanceKey, type FoundInstance } from './find-services.ts';

const POLL_MS = 2_000;
/**
 * How long the connection stays open after a poll. It is long enough for the next Prometheus scrape to reuse the
 * connection, so that scrapes do not inflate the servers' count of connections.
 */
const IDLE_MS = 90_000;
/** How many points of activity are kept per endpoint: about five minutes of polls. */
const MAX_POINTS = 150;
const MAX_CHANGES = 200;
const NOT_ASKED: FoundServices = { lookedAt: null, problem: null, services: [], firstAt: null, changes: [] };

/** An endpoint of a service, and the subject on which it is called. */
export type Call = Record<'service' | 'endpoint' | 'subject', string>;

/** Discovers the NATS services (`$SRV`) on a target, and polls their statistics while the list has subscribers. */
export class ServiceService {
  readonly served: Served<typeof part>;
  readonly #target: Target;
  readonly #mask: SecretMask;
  readonly #list: Cell<FoundServices>;
  /** The recent activity, by service name and then by `endpointKey`. */
  readonly #points = new Map<string, Map<string, EndpointPoint[]>>();
  #found: FoundInstance[] = [];
  /** Returns what the running poll has found so far; `null` until its first round of answers is over. */
  #soFar: (() => FoundInstance[]) | null = null;
  #lastAt = 0;
  #askedAt = 0;
  #connection: Promise<NatsConnection> | null = null;
  #looking: Promise<void> | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(target: Target, schemas: () => SchemaRegistry, mask: SecretMask) {
    this.#target = target;
    this.#mask = mask;
    this.#list = new Cell<FoundServices>(NOT_ASKED, {
      onWatched: (isWatched) => {
        if (isWatched) return void this.#poll();
        // The last subscriber left: mark the list as stale.
        this.#list.set({ ...this.#list.value, lookedAt: null, problem: null });
        if (this.#looking === null) this.#next();
      },
    });
    target.onRun(() => {
      this.#connection = null;
      if (this.#list.isWatched) void this.#poll();
    });
    this.served = serve(part, {
      'service.list': () => this.#list,
      'service.look': async (limit) => {
        // A running poll has figures from before this call.
        if (!limit) await this.#looking;
        const late = limit ? [delay(limit.withinMs, 'late', { ref: false })] : [];
        if ((await Promise.race([this.#poll(), ...late])) === 'late') return this.#unfinished();
        return { ...this.#list.value, lookedAt: this.#lastAt || null };
      },
      'service.times': ({ service }) =>
        [...(this.#points.get(service) ?? [])].map(([key, points]) => {
          const at = key.lastIndexOf(' ');
          return { endpoint: key.slice(0, at), subject: key.slice(at + 1), points };
        }),
      'service.form': (wanted) => this.#form(wanted, schemas()),
    });
  }

  /** The subjects of the endpoints that the last poll found. */
  subjects(): NamedSubject[] {
    return this.#list.value.services.flatMap((service) =>
      totalsOf(service).map(({ subject }) => ({ subject, from: `the service ${service.name}` })),
    );
  }

  /** Validates a body against the schema that the endpoint reports; `null` if it reports none. */
  check(call: Call, body: Uint8Array): SchemaVerdict | null {
    const schema = this.#reportedSchema(call);
    if (schema === null) return null;
    const rules = jsonRules({ from: `the service ${call.service}`, rules: [{ pattern: '>', schemas: [schema] }] });
    return new SchemaRegistry(rules).check(call.subject, body);
  }

  /** The JSON Schema in an endpoint's `request_schema`; `null` if that is missing or something else, such as a URL. */
  #reportedSchema({ service, endpoint, subject }: Call): object | null {
    const reported = this.#found
      .flatMap(({ name, schemas }) => (name === service ? schemas : []))
      .findLast((own) => own.name === endpoint && own.text !== '' && subjectsCollide(own.subject, subject));
    try {
      const schema: unknown = JSON.parse(reported?.text ?? '');
      return typeof schema === 'object' && !Array.isArray(schema) ? schema : null;
    } catch {
      return null;
    }
  }

  /**
   * Returns the form fields for a request to an endpoint. The project's schema is preferred to the one that the service
   * reports, because the request is validated against it.
   */
  #form(call: Call, registry: SchemaRegistry): OutputOf<'service.form'> {
    const { service, subject } = call;
    const rule = registry.ruleOf(subject);
    if (rule !== null && rule.kind !== 'unread')
      return {
        from: rule.from,
        fields: registry.fieldsOf(subject),
        ...(rule.kind === 'protobuf' && { isProtobuf: true }),
      };
    const schema = this.#reportedSchema(call) ?? {};
    const fields = schemaFields({ schema, shared: {}, uri: 'file:///schema', files: {} });
    return { from: fields.length > 0 ? `the service ${service}` : null, fields };
  }

  /** The result of the running poll so far. An instance that is still awaited is neither running nor gone. */
  #unfinished(): FoundServices {
    const list = { ...this.#list.value, lookedAt: this.#lastAt || null };
    if (this.#soFar === null) return { ...list, problem: 'The services have not answered in time.' };
    const found = this.#soFar().map((one) => withMaskedErrors(one, this.#mask));
    const keyOf = ({ name, instance }: FoundInstance) => instanceKey({ name, id: instance.id });
    const keys = new Set(found.map(keyOf));
    const awaited = new Set(this.#found.filter((one) => !keys.has(keyOf(one))).map(({ name }) => name));
    const services = afterPoll(list.services, found).filter(({ name }) => !awaited.has(name));
    return { ...list, problem: null, services };
  }

  /** Polls the services. A call during a running poll shares that poll. */
  #poll(): Promise<void> {
    clearTimeout(this.#timer);
    return (this.#looking ??= this.#ask().finally(() => {
      this.#looking = null;
      this.#soFar = null;
      this.#next();
    }));
  }

  #next(): void {
    clearTimeout(this.#timer);
    this.#timer = this.#list.isWatched
      ? setTimeout(() => void this.#poll(), Math.max(0, this.#askedAt + POLL_MS - performance.now()))
      : setTimeout(() => this.#rest(), IDLE_MS);
    this.#timer.unref();
  }

  async #ask(): Promise<void> {
    this.#askedAt = performance.now();
    try {
      this.#target.requireRunning();
      this.#connection ??= openTaskConnection(this.#target, { name: 'services' });
      const expected = this.#found.map(({ name, instance }) => ({ name, id: instance.id }));
      const connection = await this.#connection;
      const found = await findServices(connection, { expected, onFirstRound: (soFar) => (this.#soFar = soFar) });
      // Check the connection with a round trip, which throws if the server is unreachable. The missing responses would
      // otherwise look as if all services had stopped.
      await connection.rtt();
      this.#take(found.map((one) => withMaskedErrors(one, this.#mask)));
    } catch (error) {
      this.#rest();
      this.#list.set({ ...this.#list.value, problem: error instanceof Error ? error.message : String(error) });
    }
  }

  #take(found: FoundInstance[]): void {
    const { services: known, firstAt, changes } = this.#list.value;
    const [at, since] = [Date.now(), this.#lastAt];
    const services = afterPoll(known, found);
    const news = services.flatMap((service) => {
      const before = known.find(({ name }) => name === service.name);
      const points = this.#points.get(service.name) ?? new Map<string, EndpointPoint[]>();
      this.#points.set(service.name, points);
      for (const [endpoint, point] of workOf(before, service, at))
        points.set(endpoint, [...(points.get(endpoint) ?? []), point].slice(-MAX_POINTS));
      return firstAt === null
        ? []
        : changesOf(before, service).map((text) => ({ since, at, service: service.name, text }));
    });
    [this.#found, this.#lastAt] = [found, at];
    this.#list.set({
      lookedAt: this.#list.isWatched ? at : null,
      problem: null,
      services,
      firstAt: firstAt ?? at,
      changes: [...news, ...changes].slice(0, MAX_CHANGES),
    });
  }

  #rest(): void {
    clearTimeout(this.#timer);
    const connection = this.#connection;
    this.#connection = null;
    void connection?.then((open) => open.close()).catch(() => undefined);
  }
}

/** Masks secrets in each endpoint's last error, which often quotes the request. */
function withMaskedErrors({ instance, ...found }: FoundInstance, mask: SecretMask): FoundInstance {
  const endpoints = instance.endpoints.map((own) => ({ ...own, lastError: own.lastError && mask.text(own.lastError) }));
  return { ...found, instance: { ...instance, endpoints } };
}
