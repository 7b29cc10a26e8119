import { z } from 'zod';
import { MonitorError, MonitorHttp, type MonitorAnswer, type MonitorSource } from './http.ts';
import { Connz } from './model/connz.ts';
import { Jsz } from './model/jsz.ts';
import { countOrNull, listOf, text, textOrNull } from './model/lenient.ts';
import { Gatewayz, Leafz } from './model/neighbours.ts';
import { Raftz } from './model/raftz.ts';
import { Routez } from './model/routez.ts';
import { Varz } from './model/varz.ts';

/** The result of `/healthz`. For an unhealthy server, `reason` is the server's own explanation. */
export type Health = { ok: true; reason: null } | { ok: false; reason: string };

const Subsz = z.object({
  subscriptions_list: listOf(z.object({ subject: text, qgroup: textOrNull, cid: countOrNull, sid: text })),
});
type Subsz = z.infer<typeof Subsz>;

/** How much `/jsz` returns. `summary` stays small with any number of streams. */
export type JszDetail = 'summary' | 'assets';

/**
 * The `limit` that Jetlab passes to /connz, which otherwise lists only 1,024 connections. A server accepts 65,536
 * connections by default.
 */
const MAX_CONNECTIONS = 65_536;

/**
 * The `limit` that Jetlab passes to /subsz, which otherwise lists only 1,024 subscriptions. That is soon exceeded,
 * because each Raft group has six subscriptions.
 */
const MAX_SUBSCRIPTIONS = 1_000_000;

/** The body of the 404 response with which a server that is in no cluster answers `/raftz`. */
const NO_RAFT = 'No Raft nodes registered';

const JSZ_PATH: Record<JszDetail, string> = {
  summary: '/jsz',
  assets: '/jsz?accounts=1&streams=1&consumers=1&config=1&raft=1',
};

/**
 * Reads one node's monitor port. Each call rejects with a `MonitorError` if the node refuses the connection, does not
 * answer in time, or does not answer with a JSON object. A field that is missing or has an unexpected type gets an
 * empty value. Field names and units are those of the server.
 */
export class NodeMonitor {
  readonly node: string;
  readonly #http: MonitorSource;
  readonly #timeoutMs: number;
  readonly #account: string | null;
  #spentMs = 0;
  #lastAccounts: Jsz['account_details'] = [];

  /**
   * @param options.source fetches the endpoints, instead of HTTP requests to the monitor port
   * @param options.account the id of the only account whose streams are reported; all accounts by default
   */
  constructor(
    options: { node: string; timeoutMs?: number; account?: string } & (
      | { monitorPort: number }
      | { source: MonitorSource }
    ),
  ) {
    this.node = options.node;
    this.#http = 'source' in options ? options.source : new MonitorHttp(options.node, options.monitorPort);
    this.#timeoutMs = options.timeoutMs ?? 1_000;
    this.#account = options.account ?? null;
  }

  /** The streams in the last response of `jsz('assets')`. It has all accounts, even with the option `account`. */
  get lastAccounts(): Jsz['account_details'] {
    return this.#lastAccounts;
  }

  varz(): Promise<Varz> {
    return this.#read('/varz', Varz);
  }

  routez(): Promise<Routez> {
    return this.#read('/routez', Routez);
  }

  gatewayz(): Promise<Gatewayz> {
    return this.#read('/gatewayz', Gatewayz);
  }

  leafz(): Promise<Leafz> {
    return this.#read('/leafz', Leafz);
  }

  /**
   * Reads `/jsz`. With `assets`, the response has about 2 kB for each R3 stream and 1 kB for each consumer, so poll
   * less often when it grows.
   */
  async jsz(detail: JszDetail = 'assets'): Promise<Jsz> {
    const jsz = await this.#read(JSZ_PATH[detail], Jsz);
    if (detail === 'assets') this.#lastAccounts = jsz.account_details;
    if (this.#account === null) return jsz;
    return { ...jsz, account_details: jsz.account_details.filter(({ id, name }) => (id ?? name) === this.#account) };
  }

  /**
   * Reads `/raftz` for the Raft groups of an account. Without `account`, it reads the system account, whose only group
   * is `_meta_`.
   */
  raftz(account?: string): Promise<Raftz> {
    const path = account === undefined ? '/raftz' : `/raftz?acc=${encodeURIComponent(account)}`;
    return this.#read(path, Raftz, NO_RAFT);
  }

  connz(): Promise<Connz> {
    return this.#read(`/connz?auth=1&subs=0&limit=${MAX_CONNECTIONS}`, Connz);
  }

  /** One client connection, open or closed; `undefined` if the server does not know it. */
  async connection(cid: number): Promise<Connz['connections'][number] | undefined> {
    return (await this.#read(`/connz?auth=1&state=any&cid=${cid}`, Connz)).connections[0];
  }

  /**
   * Returns up to `limit` client connections. With `pending`, these are the open connections with the most pending
   * bytes. With `closed`, they are the most recently closed connections.
   */
  fewConnections(of: 'pending' | 'closed', limit: number): Promise<Connz> {
    const order = of === 'pending' ? 'sort=pending' : 'state=closed&sort=stop';
    return this.#read(`/connz?auth=1&${order}&limit=${limit}`, Connz);
  }

  /** Returns the open or the closed client connections with all their subscriptions, as the server reports them. */
  subscriptions(state: 'open' | 'closed' = 'open'): Promise<object> {
    return this.#read(`/connz?subs=detail&state=${state}&limit=${MAX_CONNECTIONS}`, z.looseObject({}));
  }

  /** The subscriptions of an account that would receive a message on the subject. */
  async receiversOf(subject: string, account: string): Promise<Subsz['subscriptions_list']> {
    const query = new URLSearchParams({ subs: '1', acc: account, test: subject, limit: '500' });
    return (await this.#read(`/subsz?${query.toString()}`, Subsz)).subscriptions_list;
  }

  /**
   * Returns every subscription of an account on this server, including the server's internal ones. The response has
   * about 100 bytes per subscription.
   */
  async subscriptionsOf(account: string): Promise<Subsz['subscriptions_list']> {
    const query = new URLSearchParams({ subs: '1', acc: account, limit: String(MAX_SUBSCRIPTIONS) });
    return (await this.#read(`/subsz?${query.toString()}`, Subsz)).subscriptions_list;
  }

  /**
   * Reads `/healthz`. "ok" means that this server's own streams and consumers are up to date. It says nothing about the
   * cluster: the other servers stay "ok" when one is down.
   */
  async healthz(): Promise<Health> {
    const answer = await this.#http.get('/healthz', this.#timeoutMs);
    // Checks the body too, because a response that comes through the system account has no HTTP error status, even if
    // the server is unhealthy.
    const isOk = answer.status === 200 && !/"status":"(?!ok")/.test(answer.body);
    return isOk ? { ok: true, reason: null } : { ok: false, reason: reasonOf(answer) };
  }

  /**
   * Reads a monitor path, and returns every field as the server sent it. Accepts any HTTP status, because an unhealthy
   * server responds with 503.
   */
  async report(path: string, timeoutMs: number): Promise<Record<string, unknown>> {
    const { body } = await this.#http.get(path, timeoutMs);
    const report = z.looseObject({}).safeParse(parseJson(body));
    if (report.success) return report.data;
    throw new MonitorError(this.node, path, { at: 'unreadable', reason: `no JSON object: ${body.slice(0, 80)}` });
  }

  /**
   * The milliseconds that this process has spent on parsing responses. `pollAfterMs` derives the poll interval from it.
   */
  get spentMs(): number {
    return this.#spentMs;
  }

  /** Closes the keep-alive connections. Open calls reject. */
  close(): void {
    this.#http.close();
  }

  /** @param nothing a 404 response with this body counts as an empty result, not as an error */
  async #read<T extends z.ZodType>(path: string, schema: T, nothing?: string): Promise<z.output<T>> {
    const answer = await this.#http.get(path, this.#timeoutMs);
    if (answer.status === 404 && answer.body.trim() === nothing) return schema.parse({});
    const unreadable = (reason: string) => new MonitorError(this.node, path, { at: 'unreadable', reason });
    if (answer.status !== 200) throw unreadable(`HTTP ${answer.status}: ${answer.body.slice(0, 200)}`);
    const startedAt = performance.now();
    const json = parseJson(answer.body);
    const parsed = schema.safeParse(json);
    this.#spentMs += performance.now() - startedAt;
    if (json === undefined || !parsed.success) throw unreadable(`no JSON object: ${answer.body.slice(0, 80)}`);
    return parsed.data;
  }
}

function parseJson(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}

function reasonOf(answer: MonitorAnswer): string {
  const json = parseJson(answer.body);
  const error = typeof json === 'object' && json !== null && 'error' in json ? json.error : undefined;
  if (typeof error === 'string' && error !== '') return error;
  return answer.body.trim().slice(0, 200) || `HTTP ${answer.status}`;
}
