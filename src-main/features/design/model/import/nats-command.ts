/** What a `nats` command creates. */
export interface NatsCommand {
  is: 'stream' | 'consumer' | 'kv' | 'object';
  /** The command's own arguments, without the global options. */
  options: string[];
}

const KINDS: readonly (readonly [NatsCommand['is'], RegExp])[] = [
  ['stream', /^(?:stream|str|st|ms|s)$/],
  ['consumer', /^(?:consumer|con|obs|c)$/],
  ['kv', /^kv$/],
  ['object', /^(?:object|obj)$/],
];

/** The global options that take a value: those for connecting and logging in. */
const WITH_VALUE =
  /^--(?:server|user|password|token|connection-name|creds|nkey|jwt|seed|tls(?:cert|key|ca)|certstore[\w-]*|timeout|socks-proxy|js-(?:api-prefix|event-prefix|domain)|inbox-prefix|domain|colors|context)$/;
const ALONE = /^--(?:no-)?(?:tls-?first|trace|context)$/;

/**
 * Parses a `nats` command from its words, which may follow a prefix such as `docker exec`. Returns `null` for any other
 * command.
 */
export function natsCommandIn(words: readonly string[]): NatsCommand | null {
  // Try each occurrence of `nats`, because the prefix can contain that word too, as the name of a container or a
  // namespace.
  for (const [at, word] of words.entries()) {
    const command = /(?:^|[\\/])nats(?:\.exe)?$/.test(word) ? commandOf(words.slice(at + 1)) : null;
    if (command !== null) return command;
  }
  return null;
}

function commandOf(words: readonly string[]): NatsCommand | null {
  const own: string[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '-s' || WITH_VALUE.test(word)) rest.shift();
    else if (!ALONE.test(word) && !WITH_VALUE.test(/^(--[\w-]+)=/.exec(word)?.[1] ?? '')) own.push(word);
  }
  const [kind = '', verb = '', ...options] = own;
  const is = KINDS.find(([, pattern]) => pattern.test(kind))?.[0];
  if (is === undefined || !/^(?:add|create|new)$/.test(verb) || (is === 'kv' && verb === 'create')) return null;
  return { is, options: options.filter((word) => word !== '--') };
}
