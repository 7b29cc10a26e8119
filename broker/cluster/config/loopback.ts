import { parseConf, resolved, type ConfBlock } from '#basics/nats/server-config/parse-conf.ts';
import { quote } from './conf-text.ts';

const LOOPBACK = '127.0.0.1';

/**
 * The configuration blocks in which a user can open a port, in lower case. If such a block has no host, nats-server
 * listens on every interface.
 */
const LISTENERS = new Set(['mqtt', 'websocket', 'ws', 'leafnodes', 'leaf', 'gateway']);

type Field = ConfBlock['entries'][number];

interface Edit {
  start: number;
  end: number;
  text: string;
}

/**
 * Adds the loopback address to every listener without a host in the user's configuration lines. Each line keeps its
 * number, because nats-server reports mistakes by line. A text that cannot be parsed is returned unchanged.
 */
export function bindToLoopback(text: string): string {
  const file = parseConf(text);
  if ('offset' in file) return text;
  const edits = [...new Set(listenersIn(file))].flatMap(editsOf).toSorted((a, b) => b.start - a.start);
  return edits.reduce((edited, edit) => edited.slice(0, edit.start) + edit.text + edited.slice(edit.end), text);
}

/**
 * Finds the first listener whose host depends on something outside this text, such as an included file. Jetlab cannot
 * bind such a listener to the loopback address.
 */
export function findHiddenHost(file: ConfBlock): { offset: number; reason: string } | null {
  const blocks = listenersIn(file);
  const include = [file, ...blocks].flatMap(({ entries }) => entries).find(({ key }) => /^include$/i.test(key));
  if (include !== undefined) {
    return { offset: include.start, reason: 'Jetlab cannot check the ports of an included file. Copy its lines here' };
  }
  const values = [
    ...file.entries.filter(({ key }) => LISTENERS.has(key.toLowerCase())).map(({ value }) => resolved(value)),
    ...blocks.flatMap((block) => fields(block, 'listen', 'host', 'net').map(({ value }) => resolved(value))),
  ];
  const unknown = values.find((value) => value.kind === 'variable');
  return unknown === undefined
    ? null
    : {
        offset: unknown.start,
        reason: `$${unknown.name} comes from the environment, so Jetlab cannot tell whether it opens a port to the network. Write the address here`,
      };
}

/**
 * Returns the hosts that the user's added configuration lines give to their listener blocks.
 *
 * @public for optional features
 */
export function namedHosts(text: string): string[] {
  const file = parseConf(text);
  if ('offset' in file) return [];
  const hosts = listenersIn(file).flatMap((block) => [
    ...fields(block, 'host', 'net').map((field) => textOf(field) ?? ''),
    ...fields(block, 'listen').map((field) => (textOf(field) ?? '').replace(/:?-?\d+$/, '').replace(/^\[|\]$/g, '')),
  ]);
  return hosts.filter((host) => host !== '');
}

function listenersIn(file: ConfBlock): ConfBlock[] {
  return file.entries.flatMap(({ key, value }) => {
    const block = resolved(value);
    return LISTENERS.has(key.toLowerCase()) && block.kind === 'map' ? [block] : [];
  });
}

/**
 * Returns the text edits that give a listener block a host where it lacks one. `host`, `net` and `listen` can each set
 * the host, and the server applies them in a random order, so they must all name the same host.
 */
function editsOf(block: ConfBlock): Edit[] {
  const hosts = fields(block, 'host', 'net');
  const listens = fields(block, 'listen');
  const host = hosts.map(textOf).find((written) => written) ?? LOOPBACK;
  if (hosts.length + listens.length === 0) {
    const inside = block.start + 1;
    return fields(block, 'port').length === 0 ? [] : [{ start: inside, end: inside, text: ` host: "${LOOPBACK}",` }];
  }
  return [
    ...hosts.filter((field) => textOf(field) === '').map((field) => setValue(field, host)),
    ...listens.flatMap((field) => {
      const port = /^(?::|\[\]:)?(-?\d+)$/.exec(textOf(field) ?? '')?.[1];
      return port === undefined ? [] : [setValue(field, `${host.includes(':') ? `[${host}]` : host}:${port}`)];
    }),
  ];
}

/**
 * Returns the edit that gives a field a new value. If the old value is a variable, the edit keeps the old field and
 * appends the field a second time, because the server refuses a variable that nothing uses.
 */
function setValue({ key, value: { kind, start, end } }: Field, value: string): Edit {
  return kind === 'variable'
    ? { start: end, end, text: `, ${key}: ${quote(value)}` }
    : { start, end, text: quote(value) };
}

function fields(block: ConfBlock, ...names: string[]): Field[] {
  return block.entries.filter(({ key }) => names.includes(key.toLowerCase()));
}

function textOf(field: Field): string | null {
  const value = resolved(field.value);
  return value.kind === 'text' ? value.value : null;
}
