import { parseConf, resolved, type ConfBlock, type ConfNode } from '#basics/nats/server-config/parse-conf.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { LimitsInFile } from '#broker/cluster/limits/model/written-limits.ts';
import { Listeners } from '#broker/cluster/link/model/listeners.ts';
import type { TakenSetUp, TakenUser } from './first-project.ts';

/** The options that are imported unchanged: they mean the same for every node, and name no file, port or secret. */
const PLAIN_OPTIONS = new Set([
  'max_payload',
  'max_pending',
  'max_control_line',
  'max_connections',
  'max_conn',
  'max_subscriptions',
  'max_subs',
  'write_deadline',
  'ping_interval',
  'ping_max',
  'debug',
  'trace',
  'max_traced_msg_len',
  'no_header_support',
]);

/** Why an option is not imported, for the options that Jetlab handles in another way. */
const REASONS: [options: RegExp, reason: string][] = [
  [
    /^(?:port|listen|host|net|https?|https?_port|monitor_port|server_name|cluster)$/,
    'the lab has its own names and ports',
  ],
  [/^jetstream$/, 'JetStream is always on, with the folders and limits of the lab'],
  [/^(?:leafnodes|leaf|gateway)$/, 'each node needs its own port. Write it with {node} into a file for lab.config'],
  [/^(?:accounts|mappings|maps)$/, '`jetlab design import` reads its users and mappings'],
  [/^include$/, 'Jetlab does not follow it. Copy the lines of that file into this one'],
  [/^tls$/, 'the lab makes its own certificates. Set logins.encryption'],
];

export interface ServerSetUp extends Omit<TakenSetUp, 'nodes' | 'server' | 'ports'> {
  /** The client port, as it is written. For a container, this is the port inside it, not the published one. */
  port?: string;
}

/**
 * Converts a `nats-server.conf` to the settings of a project, as far as a project supports them. Passwords are never
 * imported.
 *
 * @throws JetlabError `project-file-invalid`
 */
export function fromServerConf(file: string, text: string): ServerSetUp {
  const lineAt = (offset: number): number => text.slice(0, offset).split('\n').length;
  const conf = parseConf(text);
  if ('offset' in conf)
    throw fileError('project-file-invalid', {
      file,
      problems: [{ line: lineAt(conf.offset), column: 1, text: conf.text }],
    });
  const taken: ServerSetUp = { config: [], users: [], left: [], needsLogin: false };
  const listeners: TakenSetUp['listeners'] = [];
  const leave = (offset: number, what: string, reason: string): void =>
    void taken.left.push(`${file}, line ${lineAt(offset)}: ${what}: ${reason}.`);
  for (const { key, start, value: given } of conf.entries) {
    const [option, value] = [key.toLowerCase(), resolved(given)];
    if (PLAIN_OPTIONS.has(option) && value.kind !== 'variable')
      taken.config.push(`${option}: ${text.slice(value.start, value.end)}`);
    else if (PLAIN_OPTIONS.has(option)) leave(start, key, 'its value comes from the environment');
    else if (option === 'authorization' && value.kind === 'map') taken.users.push(...usersOf(value, text, leave));
    else if (/^(?:port|listen)$/.test(option) && value.kind === 'text' && /(?:^|:)\d+$/.test(value.value))
      taken.port = value.value.replace(/^.*:/, '');
    else if (option === 'jetstream' && value.kind === 'map') taken.limits = limitsOf(value, leave);
    else if (/^(?:websocket|ws|mqtt)$/.test(option)) {
      if (option !== 'mqtt') taken.origins = originsOf(value, leave);
      listeners.push(option === 'mqtt' ? option : 'websocket');
      leave(
        start,
        `the settings of ${key}`,
        'the lab opens this listener on its own ports, which `jetlab listeners` shows',
      );
    } else if (!isVariable(key, text))
      leave(start, key, REASONS.find(([options]) => options.test(option))?.[1] ?? 'Jetlab does not take this option');
  }
  return { ...taken, listeners, needsLogin: taken.users.length > 0 && fieldOf(conf, 'no_auth_user') === undefined };
}

/**
 * Whether an entry defines a variable. Such an entry is not imported itself; its value is filled in where it is used.
 */
function isVariable(key: string, text: string): boolean {
  return text.includes(`$${key}`);
}

type Leave = (offset: number, what: string, reason: string) => void;

function limitsOf(jetstream: ConfBlock, leave: Leave): Record<string, string> {
  const limits: Record<string, string> = {};
  for (const { key, start, value: given } of jetstream.entries) {
    const value = resolved(given);
    const isSync = /^sync(?:_interval)?$/i.test(key) && value.kind === 'text';
    if (isSync && LimitsInFile.safeParse({ sync_interval: value.value }).success) limits['sync_interval'] = value.value;
    else if (/^(?:max_|limits$)/i.test(key))
      leave(start, `jetstream.${key}`, 'lab.limits has the limits of the account');
    else leave(start, `jetstream.${key}`, 'the lab sets up JetStream itself');
  }
  return limits;
}

function originsOf(websocket: ConfNode, leave: Leave): string[] {
  const list = fieldOf(
    websocket,
    'allowed_origins',
    'allowed_origin',
    'allow_origins',
    'allow_origin',
    'origins',
    'origin',
  );
  return (list?.kind === 'list' ? list.items.map(resolved) : list ? [list] : []).flatMap((item) => {
    if (item.kind === 'text' && Listeners.shape.websocket.safeParse({ origins: [item.value] }).success)
      return item.value;
    leave(item.start, 'an allowed origin', 'write it as https://host or https://host:port');
    return [];
  });
}

const USER_FIELDS = /^(?:user(?:name)?|pass(?:word)?|permissions?|authorization)$/i;

function usersOf(authorization: ConfBlock, text: string, leave: Leave): TakenUser[] {
  const known = /^(?:users?|username|pass(?:word)?|(?:default_)?permissions?)$/i;
  for (const { key, start } of authorization.entries)
    if (!known.test(key) && !isVariable(key, text)) leave(start, `authorization.${key}`, 'Jetlab takes only users');
  const list = fieldOf(authorization, 'users');
  const blocks =
    list?.kind === 'list'
      ? list.items.map(resolved)
      : fieldOf(authorization, 'user', 'username')
        ? [authorization]
        : [];
  const usual = fieldOf(authorization, 'default_permissions', 'default_permission', 'permissions');
  return blocks.flatMap((block) => {
    const name = fieldOf(block, 'user', 'username');
    if (name?.kind !== 'text') {
      leave(block.start, 'a user', 'it has no name in the file');
      return [];
    }
    if (fieldOf(block, 'pass', 'password'))
      leave(block.start, `the password of ${name.value}`, 'in the lab it is the name of the user');
    // Report the unknown fields of a user. Skip a user that is defined directly in the `authorization` block, because
    // that block's unknown fields were already reported.
    if (block !== authorization && block.kind === 'map')
      for (const { key, start } of block.entries)
        if (!USER_FIELDS.test(key) && !isVariable(key, text))
          leave(start, `${key} of ${name.value}`, 'Jetlab takes only the name and the permissions of a user');
    const permissions = fieldOf(block, 'permissions', 'permission', 'authorization') ?? usual;
    const [publish, subscribe] = [
      fieldOf(permissions, 'publish', 'pub', 'import'),
      fieldOf(permissions, 'subscribe', 'sub', 'export'),
    ];
    const responses = fieldOf(permissions, 'allow_responses', 'publish_allow_responses');
    if (responses?.kind === 'map')
      leave(responses.start, `the limits of allow_responses of ${name.value}`, 'the defaults count');
    return {
      name: name.value,
      ...(publish && { publish: permissionOf(publish) }),
      ...(subscribe && { subscribe: permissionOf(subscribe) }),
      ...(responses && (responses.kind !== 'flag' || responses.value) && { allow_responses: true }),
    };
  });
}

function permissionOf(node: ConfNode): { allow?: string[]; deny?: string[] } {
  const subjects = (own: ConfNode): string[] =>
    own.kind === 'list'
      ? own.items.map(resolved).flatMap(subjects)
      : own.kind === 'text'
        ? [own.value]
        : own.kind === 'variable'
          ? [`$${own.name}`]
          : [];
  if (node.kind !== 'map') return { allow: subjects(node) };
  const [allow, deny] = [fieldOf(node, 'allow'), fieldOf(node, 'deny')];
  return { ...(allow && { allow: subjects(allow) }), ...(deny && { deny: subjects(deny) }) };
}

/** The value of the last entry with one of these names, in any letter case. */
function fieldOf(block: ConfNode | undefined, ...names: string[]): ConfNode | undefined {
  const value =
    block?.kind === 'map' ? block.entries.findLast(({ key }) => names.includes(key.toLowerCase()))?.value : undefined;
  return value && resolved(value);
}
