/** What a `nats` command creates. */
export interface NatsCommand {
  is: 'stream' | 'consumer' | 'kv' | 'object';
  /** The command's own arguments, without the global options. */
  options: string[];
  /** The words before `nats`, such as `docker exec box`. */
  before: string[];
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
  const command = candidatesIn(words).find(
    ({ is, verb }) => /^(?:add|create|new)$/.test(verb) && !(is === 'kv' && verb === 'create'),
  );
  return command === undefined ? null : { is: command.is, options: command.options, before: command.before };
}

/**
 * The name of a `nats` command that changes, copies or deletes a configuration, such as `nats stream edit`. Returns
 * `null` for any other command.
 */
export function natsChangeIn(words: readonly string[]): string | null {
  const command = candidatesIn(words).find(({ is, verb, options }) => {
    if (is === 'stream' || is === 'consumer') return /^(?:edit|update|copy|cp|rm|del|delete|seal|restore)$/.test(verb);
    // With a second argument, `del` acts on a single key or object.
    const isOfBucket = options.filter((word) => !word.startsWith('-')).length === 1;
    return verb === 'edit' || (isOfBucket && /^(?:rm|del|seal)$/.test(verb));
  });
  return command === undefined ? null : `nats ${command.is} ${command.verb}`;
}

/** Whether a command asks about one stream, consumer or bucket, as `nats stream info A` does. */
export function asksAboutAsset(words: readonly string[]): boolean {
  return candidatesIn(words).some(({ verb }) => /^(?:info|state|status)$/.test(verb));
}

/** Matches the name of a read-only `nats` command. */
const ONLY_LOOKS =
  /^nats(?:$| (?:rtt|account (?:info|report)|server (?:check|ping|info|ls|list|report)|(?!pub|req|sub|reply)\w+ (?:ls|list|info|report|state|status|find|view|get|keys|history|subjects))\b)/;

/** Whether a command only reads from NATS or Kafka, also through a runner such as `docker exec`. */
export function onlyLooks(words: readonly string[]): boolean {
  if (words.some((word) => word.includes('kafka-topics')))
    return words.includes('--list') || words.includes('--describe');
  if (/\brpk (?:topic|cluster) (?:list|ls|describe|info|health)\b/.test(words.join(' '))) return true;
  const at = Math.max(0, words.lastIndexOf('nats'));
  const inner = commandName(words.slice(at));
  return ONLY_LOOKS.test(commandName(words)) || (inner !== 'nats' && ONLY_LOOKS.test(inner));
}

/** Returns the name of a command, such as `nats pub`. */
export function commandName([first = '', ...rest]: readonly string[]): string {
  const name = first.replace(/.*[/]/, '');
  if (name !== 'nats') return name;
  const own = withoutGlobalOptions(rest);
  const [verb, next] = own.filter((word) => /^[a-z][\w-]*$/.test(word));
  if (!/^(?:pub|publish|req|request|sub|subscribe|reply)$/.test(verb ?? ''))
    return ['nats', verb, next].filter(Boolean).join(' ');
  // After an option, a word can be its value, the subject or the body.
  const subject = own[own.indexOf(verb ?? '') + 1] ?? '';
  return `nats ${verb} ${subject.startsWith('-') ? '' : subject}`.trim();
}

/** The servers and the login of a `nats` command, as far as the script names them. */
export interface Connection {
  /** With the place where the command runs, such as the container of `exec` or the host of `ssh`. */
  servers: string;
  login: string;
}

/** The endings of the `NATS_` variables that choose the login, as alternatives for a pattern. */
export const LOGIN_VARIABLES = 'USER|CREDS|NKEY|JWT|TOKEN|CERT';
/** Matches the value of an option that chooses the login, or of such a variable before the command. */
const LOGIN = new RegExp(
  String.raw`(?<=(?:^| )(?:--(?:user|creds|nkey|seed|token|jwt|tlscert|certstore-match|env-file)[ =]|NATS_(?:${LOGIN_VARIABLES})=))\S+`,
  'g',
);

/** Reads the options of a `nats` command that choose its servers and its account. */
export function connectionOf(before: readonly string[], own: readonly string[]): Connection {
  const [around, options] = [before.join(' '), own.join(' ')];
  const servers =
    options.match(/(?<=(?:^| )(?:--context|--server|-s)[ =])\S+/g) ?? around.match(/(?<=NATS_(?:URL|CONTEXT)=)\S+/g);
  const place = around.match(/(?<=(?: -n| --namespace| --context| --network|\bssh| exec(?: -\w+)*)[ =])[^\s-]\S*/g);
  return { servers: [servers, place].flat().join(), login: `${around} ${options}`.match(LOGIN)?.join() ?? '' };
}

type Candidate = NatsCommand & { verb: string };

/**
 * Parses a command at each occurrence of the word `nats`. The word can also occur before the command, as the name of a
 * container or a namespace.
 */
function candidatesIn(words: readonly string[]): Candidate[] {
  return words.flatMap((word, at) =>
    /(?:^|[\\/])nats(?:\.exe)?$/.test(word) ? (commandOf(words.slice(at + 1), words.slice(0, at)) ?? []) : [],
  );
}

/** Returns the arguments of `nats` without the options for connecting and logging in. */
export function withoutGlobalOptions(words: readonly string[]): string[] {
  const own: string[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '-s' || WITH_VALUE.test(word)) rest.shift();
    else if (!ALONE.test(word) && !WITH_VALUE.test(/^(--[\w-]+)=/.exec(word)?.[1] ?? '')) own.push(word);
  }
  return own;
}

function commandOf(words: readonly string[], before: string[]): Candidate | null {
  const [kind = '', verb = '', ...options] = withoutGlobalOptions(words);
  const is = KINDS.find(([, pattern]) => pattern.test(kind))?.[0];
  // Before plain arguments, `--` changes nothing.
  const matters = (word: string, at: number): boolean =>
    word !== '--' || options.slice(at + 1).some((later) => later.startsWith('--'));
  return is === undefined ? null : { is, verb, before, options: options.filter(matters) };
}
