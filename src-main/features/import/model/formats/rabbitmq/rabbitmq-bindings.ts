import type { Found } from '../../found.ts';
import { reason, remark, type Remark } from '../../remarks/remark.ts';
import { gainsWildcard } from '../../values/read-name.ts';

/** A RabbitMQ binding. `exchange`, `key` and `destination` are empty strings if the file does not give them. */
export interface Binding {
  /** The virtual host; `undefined` if it is not known. */
  vhost: string | undefined;
  exchange: string;
  key: string;
  destination: string;
  isToExchange: boolean;
  line: number | null;
}

/** A RabbitMQ exchange. Unknown fields are `undefined`. */
export interface Exchange {
  vhost: string | undefined;
  name: string | undefined;
  type: string | undefined;
}

/** Whether two virtual hosts can be the same. An unknown host (`undefined`) can equal any host. */
export function mayBeSameHost(a: string | undefined, b: string | undefined): boolean {
  return a === undefined || b === undefined || a === b;
}

/** The types of RabbitMQ's built-in exchanges that do not match patterns, by exchange name. */
const BUILT_IN = new Map([
  ['amq.direct', 'direct'],
  ['amq.fanout', 'fanout'],
  ['amq.headers', 'headers'],
  ['amq.match', 'headers'],
]);

/** Adds a subject for each binding, with its queue as a subscriber. */
export function addBindings(found: Found, bindings: readonly Binding[], exchanges: readonly Exchange[]): void {
  const byName = Map.groupBy(exchanges, ({ name }) => name);
  const exchangesOfKey = new Map<string, Set<string>>();
  for (const { key, exchange } of bindings)
    exchangesOfKey.set(key, (exchangesOfKey.get(key) ?? new Set()).add(exchange));
  /**
   * The exchanges whose name was left out of a subject. Each maps to the line of the first binding where that happened.
   */
  const dropped = new Map<string, number | null>();
  const catchAlls: Binding[] = [];
  for (const binding of bindings) {
    const { vhost, exchange, key, destination, isToExchange, line } = binding;
    const types = typesIn(vhost, byName.get(exchange) ?? []);
    const type = types[0] ?? BUILT_IN.get(exchange) ?? 'topic';
    if (types.length > 1) found.remarks.push(remark('rabbit-which-exchange', line, { exchange, type }));
    const usesKey = key !== '' && type !== 'fanout' && type !== 'headers';
    // Prefix the subject with the exchange if the key alone is ambiguous: it is a lone wildcard, or several exchanges
    // use it.
    const needsExchange = exchange !== '' && (/^[#*]$/.test(key) || (exchangesOfKey.get(key)?.size ?? 0) > 1);
    const subject = !usesKey ? exchange : needsExchange ? `${exchange}.${key}` : key;
    if (subject === '') {
      found.leftOut(`binding ${destination}`.trim(), line, reason('rabbit-empty-binding'));
      continue;
    }
    const why = !usesKey && key !== '' ? [reason('rabbit-unused-key', { type, key })] : [];
    found.subject(subject, line, isToExchange || destination === '' ? {} : { subscribers: [destination] }, why);
    const entry = found.lines.at(-1);
    if (entry?.is === 'left out') {
      if (exchange !== '') entry.why = [...entry.why, reason('rabbit-of-exchange', { exchange })];
      continue;
    }
    if (!usesKey) found.remarks.push(remark('rabbit-no-key', line, { exchange }));
    else if (needsExchange) found.remarks.push(remark('rabbit-prefixed-key', line, { key, exchange }));
    else if (exchange !== '' && !dropped.has(exchange)) dropped.set(exchange, line);
    if (key === '#' && type === 'topic') catchAlls.push(binding);
    if (type !== 'fanout' && type !== 'headers') found.remarks.push(...doubtsOfKey(key, type, line));
    if (isToExchange) found.remarks.push(remark('rabbit-to-exchange', line, { subject, destination }));
  }
  for (const { exchange, destination, line } of catchAlls)
    if (dropped.has(exchange)) found.remarks.push(remark('rabbit-catch-all', line, { destination, exchange }));
  for (const [exchange, line] of dropped) found.remarks.push(remark('rabbit-exchange-name', line, { exchange }));
}

/**
 * Returns the possible types of an exchange in the virtual host `vhost`. `named` lists all exchanges with that
 * exchange's name.
 */
function typesIn(vhost: string | undefined, named: readonly Exchange[]): string[] {
  const sure = named.filter((exchange) => vhost !== undefined && exchange.vhost === vhost);
  const possible = sure.length > 0 ? sure : named.filter((exchange) => mayBeSameHost(exchange.vhost, vhost));
  return [...new Set(possible.flatMap(({ type }) => type ?? []))];
}

/** Reports why a binding's key may match differently than the subject made from it. */
function doubtsOfKey(key: string, type: string, line: number | null): Remark[] {
  if (type !== 'topic' && type !== 'direct') return [remark('rabbit-type', line, { type })];
  const token = key.split(/[./]/).find((one) => (type === 'direct' ? /^[*#+>]$/ : /^[+>]$/).test(one));
  if (token !== undefined) return [remark('rabbit-plain-token', line, { token, key, type })];
  return gainsWildcard(key, '.', /^[*#]$/) ? [remark('rabbit-wildcard', line, { key, type })] : [];
}
