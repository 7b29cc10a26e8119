import { fields, hasInside, text, type Fields } from '../../imported-design.ts';
import { resolve } from './asyncapi-references.ts';

/**
 * Returns the queue group from the NATS binding. AsyncAPI defines that field for operations, but the FastStream
 * framework writes it into the channel.
 */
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
  const bound = text(natsBinding(channel, root)['subject']);
  if (bound !== undefined) return bound.split(/[,\s]+/).filter(Boolean);
  const [name] = destinationsOf(channel, root);
  if (name !== undefined) return [name];
  const address = text(channel['address']);
  const keys = routingKeysOf(channel, root);
  return keys.length > 0 ? keys : address === undefined ? null : [address];
}

/** Returns the topic, queue or other destination that each protocol binding of a channel names. */
export function destinationsOf(channel: Fields, root: Fields): string[] {
  return Object.values(resolve(root, channel['bindings'])).flatMap((binding) => {
    const { topic, channel: named, queue, destination } = resolve(root, binding);
    return [topic, named, fields(queue)['name'], destination].flatMap((name) => text(name) ?? []);
  });
}

/**
 * Finds the AMQP routing keys in a channel's operations. The FastStream framework writes them there, and names a
 * publisher's channel after the exchange instead.
 */
export function routingKeysOf(channel: Fields, root: Fields): string[] {
  const keys = ['publish', 'subscribe'].flatMap((verb) => {
    const { cc } = fields(resolve(root, fields(channel[verb])['bindings'])['amqp']);
    return [cc].flat().flatMap((key) => text(key) ?? []);
  });
  return [...new Set(keys)];
}

/**
 * Replaces each binding of one protocol that is a `$ref` by its target, in place. Its fields are then checked and
 * reported like those of any binding, wherever the target stands.
 */
export function inlineBindings(root: Fields): void {
  const all = (part: string) => Object.values(fields(root[part])).map((item) => resolve(root, item));
  const owners = [
    ...all('operations'),
    ...all('channels').flatMap((channel) => [channel, fields(channel['publish']), fields(channel['subscribe'])]),
  ];
  const inlined = new Set<Fields>();
  for (const bindings of owners.map((owner) => resolve(root, owner['bindings'])))
    for (const [protocol, binding] of Object.entries(bindings)) {
      const target = resolve(root, binding);
      if (target === binding || Object.keys(target).length === 0 || Object.keys(fields(binding)).length > 1) continue;
      // A reference to what holds the binding would make a cycle.
      if (hasInside(target, bindings)) continue;
      bindings[protocol] = target;
      inlined.add(target);
    }
  for (const part of ['channelBindings', 'operationBindings']) {
    const components = fields(fields(root['components'])[part]);
    const names = Object.keys(components).filter((name) => inlined.has(resolve(root, components[name])));
    for (const name of names) delete components[name];
  }
}
