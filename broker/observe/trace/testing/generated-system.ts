import { randomBytes, randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager, type JsMsg } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect, headers, type MsgHdrs, type NatsConnection } from '@nats-io/transport-node';
import * as fc from 'fast-check';

/*
 * A system of three to six programs that keeps its own log of cause and effect.
 *
 * Each message has a tag, by which a test knows it again in the call log. A tag has only letters and is never repeated in
 * another message, so it is no evidence for a tie.
 */

export interface SystemKind {
  /** What a program passes on from its input to its outputs. */
  ids: 'uuid' | 'number' | 'header' | 'traceparent' | 'none';
  handlers: 1 | 20;
  killsLeader: boolean;
}

/** The message, and the delivery of it, that a program was handling. */
export interface Handled {
  tag: string;
  delivery: number | null;
  /** All messages with its id that the program has got. There are several if one before it has sent its result twice. */
  alike: ReadonlySet<string>;
}

const PROGRAM = fc.record({
  /** Which of the programs before it sends to it. */
  from: fc.nat(),
  how: fc.constantFrom('stream', 'stream', 'stream', 'core', 'request', 'key'),
  /** When it naks a tenth of its first deliveries: before or after it has sent its outputs. */
  naks: fc.constantFrom('before', 'after'),
  acksFirst: fc.constantFrom(false, false, false, true),
});
const NAMES = ['api', 'billing', 'stock', 'mailer', 'ledger', 'search'];

type Plan = (typeof PROGRAM extends fc.Arbitrary<infer T> ? T : never) & { name: string; subject: string };
type Context = { id: string | number | null; traceId: string | null };

export class GeneratedSystem implements AsyncDisposable {
  /** For the tag of each message that a handler has sent, what it was handling. */
  readonly ownLog = new Map<string, Handled>();
  /** The tags of the first program's messages. */
  readonly roots: string[] = [];
  /** The names of the programs, and the streams between them. */
  readonly programs: string[];
  readonly streams: string[];
  readonly #kind: SystemKind;
  readonly #plans: Plan[];
  readonly #chances: number[];
  readonly #connections = new Map<string, NatsConnection>();
  readonly #alike = new Map<string, Set<string>>();
  #tags = 0;
  #draws = 0;
  #atWork = 0;
  #lastWorkAt = 0;

  static async generate(kind: SystemKind, seed: number): Promise<GeneratedSystem> {
    const [plans = []] = await fc.sample(fc.array(PROGRAM, { minLength: 3, maxLength: 6, size: 'max' }), {
      seed,
      numRuns: 1,
    });
    return new GeneratedSystem(kind, seed, plans, await fc.sample(fc.noBias(fc.nat(999)), { seed, numRuns: 997 }));
  }

  private constructor(kind: SystemKind, seed: number, plans: Omit<Plan, 'name' | 'subject'>[], chances: number[]) {
    this.#kind = kind;
    // The second program reads a stream and sends to the third, so that each system has a stream and a tie to find.
    this.#plans = plans.map((plan, at) => ({
      ...plan,
      from: at < 3 ? at - 1 : plan.from % at,
      how: at === 1 ? 'stream' : plan.how,
      name: `${NAMES[at]}-s${seed}`,
      subject: `s${seed}.${NAMES[at]}`,
    }));
    this.#chances = chances.map((chance) => chance / 1_000);
    this.programs = this.#plans.map(({ name }) => name);
    this.streams = this.#plans.slice(1).flatMap(({ how, name }) => (how === 'stream' ? name : []));
  }

  /** Whether no handler has run for a while. */
  get isQuiet(): boolean {
    return this.#atWork === 0 && performance.now() - this.#lastWorkAt > 300;
  }

  async start(servers: string[], replicas: number): Promise<void> {
    for (const { name } of this.#plans)
      this.#connections.set(name, await connect({ servers, name, reconnectTimeWait: 50, maxReconnectAttempts: -1 }));
    for (const plan of this.#plans.slice(1)) await this.#listen(plan, replicas);
  }

  /** Sends orders from the first program, in bursts. */
  async sendOrders(count: number, onOrder: (order: number) => Promise<void>): Promise<void> {
    const { ids, handlers } = this.#kind;
    const sent: Promise<void>[] = [];
    for (let order = 1; order <= count; order++) {
      const id = ids === 'number' ? order : ids === 'uuid' || ids === 'header' ? randomUUID() : null;
      const traceId = ids === 'traceparent' ? randomBytes(16).toString('hex') : null;
      sent.push(this.#sendOutputs(this.#plans[0] as Plan, { id, traceId }, null));
      if (order % handlers === 0) await delay(10 + 30 * this.#chance());
      await onOrder(order);
    }
    await Promise.all(sent);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#connections.values()].map((connection) => connection.close()));
  }

  async #listen(plan: Plan, replicas: number): Promise<void> {
    const { name, how, subject } = plan;
    const nc = this.#connections.get(name) as NatsConnection;
    const inTurn = limited(this.#kind.handlers);
    const handle = (work: () => Promise<unknown>) => {
      this.#atWork++;
      void inTurn(work).finally(() => ([this.#atWork, this.#lastWorkAt] = [this.#atWork - 1, performance.now()]));
    };
    if (how === 'stream') {
      const manager = await jetstreamManager(nc);
      await manager.streams.add({ name, subjects: [subject], num_replicas: replicas });
      await manager.consumers.add(name, { durable_name: 'work', ack_policy: 'explicit', ack_wait: 4e9 });
      const consumer = await jetstream(nc).consumers.get(name, 'work');
      const pulls = { max_messages: 2 * this.#kind.handlers, expires: 1_000, idle_heartbeat: 500 };
      await consumer.consume({ ...pulls, callback: (message) => handle(() => this.#delivered(plan, message)) });
    } else if (how === 'key') {
      const watch = await (await new Kvm(nc).create(name, { replicas })).watch();
      void (async () => {
        for await (const entry of watch) handle(() => this.#work(plan, entry.json(), undefined, null));
      })().catch(() => undefined);
    } else {
      nc.subscribe(subject, {
        callback: (_, message) =>
          handle(async () => {
            await this.#work(plan, message.json(), message.headers, null);
            if (how === 'request') message.respond('{"ok":true}');
          }),
      });
    }
    await nc.flush();
  }

  async #delivered(plan: Plan, message: JsMsg): Promise<void> {
    const { deliveryCount } = message.info;
    const isNaked = !plan.acksFirst && deliveryCount === 1 && this.#chance() < 0.1;
    if (plan.acksFirst) message.ack();
    if (!isNaked || plan.naks === 'after') await this.#work(plan, message.json(), message.headers, deliveryCount);
    if (isNaked) message.nak(this.#chance() < 0.5 ? 30 : undefined);
    else if (!plan.acksFirst) message.ack();
  }

  async #work(plan: Plan, body: Record<string, string>, given: MsgHdrs | undefined, delivery: number | null) {
    await delay(15 * this.#chance());
    // A key has no headers, so its value carries them.
    const header = (name: string) => given?.get(name) || (body[name] ?? null);
    const context = {
      id: body['order'] ?? header('Correlation-Id'),
      traceId: header('traceparent')?.slice(3, 35) ?? null,
    };
    const [tag, key] = [body['tag'] ?? '', `${plan.name} ${context.id ?? context.traceId}`];
    const alike = (this.#alike.get(key) ?? new Set<string>()).add(tag);
    this.#alike.set(key, alike);
    await this.#sendOutputs(plan, context, { tag, delivery, alike });
  }

  async #sendOutputs(from: Plan, { id, traceId }: Context, cause: Handled | null): Promise<void> {
    const nc = this.#connections.get(from.name) as NatsConnection;
    for (const { how, subject, name } of this.#plans.filter((plan) => this.#plans[plan.from] === from)) {
      const tag = [...(++this.#tags).toString(26)]
        .map((digit) => String.fromCodePoint(97 + Number.parseInt(digit, 26)))
        .join('');
      if (cause === null) this.roots.push(tag);
      else this.ownLog.set(tag, cause);
      const passed = {
        ...(traceId !== null && { traceparent: `00-${traceId}-${randomBytes(8).toString('hex')}-01` }),
        ...(this.#kind.ids === 'header' && { 'Correlation-Id': String(id) }),
      };
      // What real messages have beside their id: a constant, a small number, a time, and an id of their own.
      const noise = {
        tenant: 'acme-4711',
        amount: Math.floor(60 * this.#chance()),
        at: new Date().toISOString(),
        event: randomUUID(),
      };
      const body = { tag, ...(id !== null && this.#kind.ids !== 'header' && { order: id }), ...noise };
      const options = { headers: headers(), timeout: 1_000 };
      for (const [header, value] of Object.entries(passed)) options.headers.set(header, value);
      const text = JSON.stringify(body);
      if (how === 'core') nc.publish(subject, text, options);
      else if (how === 'request') await nc.request(subject, text, options).catch(() => null);
      else if (how === 'key')
        await retried(
          () => jetstream(nc).publish(`$KV.${name}.${tag}`, JSON.stringify({ ...body, ...passed }), { timeout: 1_000 }),
          nc,
        );
      else await retried(() => jetstream(nc).publish(subject, text, { ...options, msgID: noise.event }), nc);
    }
  }

  #chance(): number {
    return this.#chances[this.#draws++ % this.#chances.length] ?? 0;
  }
}

async function retried(send: () => Promise<unknown>, nc: NatsConnection): Promise<void> {
  while (!nc.isClosed() && (await send().catch(() => null)) === null) await delay(100);
}

/** Runs at most so many pieces of work at a time, in the order in which they come. */
function limited(max: number): (work: () => Promise<unknown>) => Promise<void> {
  const waiting: (() => void)[] = [];
  let running = 0;
  return async (work) => {
    if (running++ >= max) await new Promise<void>((resolve) => waiting.push(resolve));
    // A handler fails only when its connection closes at the end.
    await work().catch(() => undefined);
    running--;
    waiting.shift()?.();
  };
}
