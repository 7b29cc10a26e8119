import { shellWord } from '#basics/text/shell-word.ts';
import { natsOptions } from './login/cli.ts';
import type { Destination } from './login/login-help.ts';
import { natsBytes } from './spelling.ts';

/**
 * A sequence of `nats` CLI commands without connection options. The type is opaque: only `natsOn` turns it into text,
 * and adds the servers to act on.
 */
export interface PlainNats {
  readonly needs: 'a destination';
}

type Words = readonly string[];

/**
 * The `nats` CLI equivalent of a Jetlab command; `null` if there is none.
 *
 * @param words the arguments after `jetlab`
 */
export function natsFor(words: Words): PlainNats | null {
  // Offer no equivalent if an argument begins with @ or a dash: the `nats` CLI would read it as a file of options or as
  // an option. Long options such as `--name` (two dashes and a lower-case letter) pass this check, because they are
  // taken to be the Jetlab command's own options.
  if (words.some((word) => /^(@|-(?!-[a-z]))/.test(word))) return null;
  const commands = translate(words);
  return commands && (commands.map((command) => `nats ${command.map(shellWord).join(' ')}`) as unknown as PlainNats);
}

/** Wraps a single `nats` CLI command as `PlainNats`. Its words must already be quoted for a shell. */
export function plainNats(command: string): PlainNats {
  return [command] as unknown as PlainNats;
}

/**
 * Formats the commands with the destination's connection options, for the user to copy. Returns `null` if they need the
 * system account and the destination has no login for it.
 */
export function natsOn(to: Destination, plain: PlainNats): string | null {
  const commands = plain as unknown as string[];
  // Without a separate system context, the main one is that login: Jetlab suggests such commands only if it has one.
  const { systemContext = to.context } = to;
  const needsSystem = commands.some((command) => command.startsWith('nats server '));
  if (to.servers.length === 0 || (needsSystem && !systemContext)) return null;
  const options = natsOptions(needsSystem && systemContext ? { ...to, context: systemContext } : to).join(' ');
  return commands.map((command) => `${withReplicas(command, to)} ${options}`).join(' && ');
}

/** `--defaults` means one replica, where `jetlab stream add` makes more. */
function withReplicas(command: string, { replicas }: Destination): string {
  const usesDefaults =
    command.startsWith('nats stream add ') && command.endsWith(' --defaults') && !command.includes(' --replicas');
  return usesDefaults && replicas !== undefined ? `${command} --replicas=${replicas}` : command;
}

function translate([command, ...rest]: Words): Words[] | null {
  const [first = '', second = '', third = ''] = rest;
  switch (command) {
    case 'streams':
      return [['stream', 'ls']];
    case 'sub':
      return [['sub', first]];
    case 'stepdown':
      if (first === 'meta') return [['server', 'cluster', 'step-down']];
      return first.includes('/') ? [['consumer', 'cluster', 'step-down', ...first.split('/')]] : null;
    case 'node':
      return first === 'remove' ? [['server', 'cluster', 'peer-remove', second]] : null;
    case 'why':
      if (first === 'publish') return [['stream', 'ls', `--subject=${second}`]];
      if (first === 'message') return [['stream', 'get', second, third]];
      return first.includes('/') ? [['consumer', 'info', ...first.split('/')]] : null;
    case 'stream':
      return ofStream(rest);
    case 'consumer':
      return ofConsumer(rest);
    default:
      return null;
  }
}

function ofStream([verb, name = '', ...rest]: Words): Words[] | null {
  // Pass no option that skips the confirmation prompt: unlike Jetlab, the `nats` CLI keeps no snapshot to undo a purge.
  if (verb === 'purge')
    return [['stream', 'purge', name, ...(rest[0] === '--subject' ? [`--subject=${rest[1]}`] : [])]];
  if (verb === 'add') {
    const [, subject = ''] = rest;
    if (rest.length > 2 || subject.includes(',')) return null;
    return [['stream', 'add', name, `--subjects=${subject}`, '--defaults']];
  }
  const options = verb === 'edit' ? optionsFor(STREAM_FIELDS, rest) : null;
  return options && [['stream', 'edit', name, ...options, '--force']];
}

function ofConsumer([verb, stream = '', name = '', ...rest]: Words): Words[] | null {
  const of = (does: string, ...more: Words): Words => ['consumer', does, stream, name, ...more];
  const reset = (to = 'first') => of('reset', `--sequence=${to === 'first' ? 1 : to}`, '--force');
  switch (verb) {
    case 'add':
      return [of('add', ...rest.slice(1).map((filter) => `--filter=${filter}`), '--pull', '--defaults')];
    case 'resume':
    case 'unpin':
      return [of(verb, ...rest, '--force')];
    case 'reset':
      return [reset(rest[1])];
    case 'edit': {
      const changes = rest.filter((word) => word !== '--keep-messages');
      const options = optionsFor(CONSUMER_FIELDS, changes);
      return options && [of('edit', ...options, '--force'), ...(changes.length < rest.length ? [reset()] : [])];
    }
    default:
      return null;
  }
}

type Fields = Readonly<Record<string, (value: string) => string | null>>;

/** Converts changes written as `field=value` to `nats` options; `null` if one of them has no option. */
function optionsFor(fields: Fields, changes: Words): string[] | null {
  const options = changes.map((change) => {
    const [field = '', value = ''] = change.split(/=(.*)/s);
    return fields[field]?.(value) ?? null;
  });
  return options.every((option) => option !== null) ? options : null;
}

const valued = (flag: string) => (value: string) => `--${flag}=${value}`;
const switched = (flag: string) => (value: string) => `--${value === 'true' ? '' : 'no-'}${flag}`;
const sized = (flag: string) => (value: string) => {
  const size = natsBytes(Number(value));
  return size && `--${flag}=${size}`;
};

const STREAM_FIELDS: Fields = {
  max_msgs: valued('max-msgs'),
  max_msgs_per_subject: valued('max-msgs-per-subject'),
  max_bytes: sized('max-bytes'),
  max_msg_size: sized('max-msg-size'),
  max_consumers: valued('max-consumers'),
  discard: valued('discard'),
  discard_new_per_subject: switched('discard-per-subject'),
  no_ack: (value) => (value === 'true' ? '--no-ack' : '--ack'),
  allow_msg_ttl: (value) => (value === 'true' ? '--allow-msg-ttl' : null),
  allow_rollup_hdrs: switched('allow-rollup'),
  allow_msg_schedules: switched('allow-schedules'),
  allow_atomic: switched('allow-batch'),
  subject_delete_marker_ttl: valued('subject-del-markers-ttl'),
};

const CONSUMER_FIELDS: Fields = {
  filter_subject: valued('filter'),
  ack_wait: valued('wait'),
  max_deliver: valued('max-deliver'),
  max_ack_pending: valued('max-pending'),
  headers_only: switched('headers-only'),
};
