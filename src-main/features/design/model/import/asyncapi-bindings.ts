import { resolve } from './asyncapi-references.ts';
import { fields, text, type Fields } from './imported-design.ts';

/** The queue group from the NATS binding. It is a field of operations, but FastStream writes it into the channel. */
export function queueOf(owner: Fields, root: Fields): string | undefined {
  return text(natsBinding(owner, root)['queue']);
}

function natsBinding(owner: Fields, root: Fields): Fields {
  return resolve(root, resolve(root, owner['bindings'])['nats']);
}

/**
 * Returns the addresses of a channel; `null` if the document has none. Prefers the protocol binding, because tools such
 * as FastStream name the channel after a function. FastStream separates several subjects with commas.
 */
export function addressesOf(channel: Fields, root: Fields): string[] | null {
  const bindings = resolve(root, channel['bindings']);
  const bound = text(fields(bindings['nats'])['subject']);
  if (bound !== undefined) return bound.split(/[,\s]+/).filter(Boolean);
  for (const protocol of Object.keys(bindings)) {
    const { topic, channel: named, queue, destination } = resolve(root, bindings[protocol]);
    const name = text(topic) ?? text(named) ?? text(fields(queue)['name']) ?? text(destination);
    if (name !== undefined) return [name];
  }
  const address = text(channel['address']);
  return routingKeysOf(channel, root) ?? (address === undefined ? null : [address]);
}

/**
 * Finds the AMQP routing keys in a channel's operations. The FastStream framework writes them there, and names a
 * publisher's channel after the exchange instead.
 */
function routingKeysOf(channel: Fields, root: Fields): string[] | undefined {
  for (const verb of ['publish', 'subscribe']) {
    const { cc } = fields(resolve(root, fields(channel[verb])['bindings'])['amqp']);
    const keys = [cc].flat().flatMap((key) => text(key) ?? []);
    if (keys.length > 0) return keys;
  }
  return undefined;
}
