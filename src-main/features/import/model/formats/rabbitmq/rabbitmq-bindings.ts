import type { Found } from '../../found.ts';
import { assumed, changed, leftOut } from '../../remarks/remark.ts';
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
    const type = types[0] ?? BUILT_IN.get(exchange);
    if (types.length > 1)
      found.remarks.push(
        assumed(
          `Jetlab cannot tell which exchange ${exchange} the binding means. It takes the ${type} exchange.`,
          line,
        ),
      );
    const usesKey = key !== '' && type !== 'fanout' && type !== 'headers';
    // Prefix the subject with the exchange if the key alone is ambiguous: it is a lone wildcard, or several exchanges
    // use it.
    const needsExchange = exchange !== '' && (/^[#*]$/.test(key) || (exchangesOfKey.get(key)?.size ?? 0) > 1);
    const subject = !usesKey ? exchange : needsExchange ? `${exchange}.${key}` : key;
    if (subject === '') {
      found.leftOut(`binding ${destination}`.trim(), line, 'It has neither an exchange nor a key.');
      continue;
    }
    const why = !usesKey && key !== '' ? `A ${type} exchange does not use the key ${key}.` : '';
    found.subject(subject, line, isToExchange || destination === '' ? {} : { subscribers: [destination] }, why);
    const entry = found.lines.at(-1);
    if (entry?.is === 'left out') {
      if (exchange !== '') entry.why += ` The binding belongs to the exchange ${exchange}.`;
      continue;
    }
    if (!usesKey)
      found.remarks.push(
        changed(`The binding uses no key, so its subject has the name of the exchange ${exchange}.`, line),
      );
    else if (needsExchange)
      found.remarks.push(changed(`The key ${key} has the name of its exchange ${exchange} before it.`, line));
    else if (exchange !== '' && !dropped.has(exchange)) dropped.set(exchange, line);
    if (key === '#' && (type ?? 'topic') === 'topic') catchAlls.push(binding);
    const doubt = type === 'fanout' || type === 'headers' ? null : doubtOfKey(key, type);
    if (doubt !== null) found.remarks.push(assumed(doubt, line));
    if (isToExchange)
      found.remarks.push(leftOut(`The design does not pass ${subject} on to the exchange ${destination}.`, line));
  }
  for (const { exchange, destination, line } of catchAlls)
    if (dropped.has(exchange))
      found.remarks.push(
        leftOut(`With #, ${destination} gets all keys of ${exchange}. In the design it gets only ${exchange}.>.`, line),
      );
  for (const [exchange, line] of dropped)
    found.remarks.push(
      leftOut(`Jetlab left out the name of the exchange ${exchange}, and took its keys as subjects.`, line),
    );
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

/** Explains why a binding's key may match differently than the subject made from it; `null` if both match alike. */
function doubtOfKey(key: string, type = 'topic'): string | null {
  if (type !== 'topic' && type !== 'direct')
    return `Jetlab does not know exchanges of the type ${type}. It takes ${key === '' ? 'each queue as a subscriber' : `${key} as a routing key`}.`;
  const plain = key.split(/[./]/).find((token) => (type === 'direct' ? /^[*#+>]$/ : /^[+>]$/).test(token));
  if (plain === undefined && !gainsWildcard(key, '.', /^[*#]$/)) return null;
  const place = plain === undefined ? `in ${key}` : `for ${plain} in ${key}`;
  return `The design has a wildcard ${place}. A ${type} exchange does not.`;
}
