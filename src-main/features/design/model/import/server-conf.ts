import type { PermissionList, PlannedMapping, PlannedRole } from '#domain/access/roles.ts';
import type { PlannedAccount } from '../document.ts';
import { importCommands } from './commands.ts';
import { normalizeOptions } from './conf-keys.ts';
import { readConf, type ConfMap, type ConfValue } from './conf-reader.ts';
import { designOf, fields, items, text, type Fields, type ImportFormat, type ReadLine } from './imported-design.ts';
import { changed, leftOut, type Remark } from './remark.ts';
import { repeatedKey } from './repeated-keys.ts';
import type { ImportSource } from './source.ts';
import { unusedFields, type LineOf } from './unused-fields.ts';

/** Matches the nats-server.conf options from which a design can be imported. A file must have at least one of them. */
const PLANNED =
  /^(?:[^#\n]*?["']?\b(?:accounts|authorization|mappings|maps)|Accounts|ACCOUNTS|Authorization|AUTHORIZATION|Mappings|MAPPINGS)["']?\s*[:=]?\s*\{/m;

/**
 * Matches the header of a configuration that Jetlab exported from a design, and captures the design's name. That name
 * need not be a valid account name.
 */
const OWN_EXPORT = /^# The account of (.+): include it in nats-server\.conf\./;

/** Matches a shell script: its first line, or a command with a here-document. */
const SCRIPT = /^#!.*sh\b|^[ \t]*(?:sudo )?(?:cat|tee)\b.*<<-? *['"]?\w+/m;

/** Imports the commands of a script or a YAML file that also contains a configuration, which Jetlab does not read. */
function importWritingScript(source: ImportSource): ReturnType<ImportFormat> {
  const offset = source.text.search(PLANNED);
  const text = 'The file contains a configuration of nats-server. Import that by itself';
  const read = importCommands(source);
  if (read === null || 'offset' in read) return { offset, text };
  return { ...read, remarks: [leftOut(`${text}.`, source.lineAt(offset)), ...(read.remarks ?? [])] };
}

/** Imports the users, permissions and mappings of a nats-server.conf. The system account is left out. */
export const importServerConf: ImportFormat = (source) => {
  if (PLANNED.test(source.text) && SCRIPT.test(source.text)) return importWritingScript(source);
  const embedding = source.documents.some(hasConfText) ? importWritingScript(source) : null;
  if (embedding !== null && !('offset' in embedding)) return embedding;
  const read = optionsIn(source);
  if (read !== null && 'offset' in read && TEMPLATE.test(source.text))
    return {
      offset: source.text.search(TEMPLATE),
      text: 'This is a template. Import what the server gets, with the values in it',
    };
  if (read === null || 'offset' in read) return read;
  const root = read.value;
  const lineOf: LineOf = (holder, key) => {
    const offset = read.offsets.get(holder)?.get(key);
    return offset === undefined ? source.lineOf(holder, key) : source.lineAt(offset);
  };
  const twice = normalizeOptions(root, read.used, lineOf);
  const open = openIn([root['accounts'], root['authorization'], root['mappings']], read.open);
  const system = text(root['system_account'] ?? root['system']) ?? '$SYS';
  const all = Object.entries(fields(root['accounts'])).filter(([account]) => account !== system);
  const taken = all.filter(([account]) => source.only === null || account === source.only);
  const remarks = read.includes.map(({ file, offset }) =>
    leftOut(
      `Jetlab did not read the included file ${file}. Import a folder that has both files.`,
      source.lineAt(offset),
    ),
  );
  remarks.push(...twice, ...read.repeated.map(({ key, offset }) => repeatedKey(key, source.lineAt(offset))));
  if (open.size > 0)
    remarks.push(
      leftOut(
        `The file uses ${[...open].join(', ')} for subjects and does not say what it is. Jetlab left it out. Import the whole folder if another file has it.`,
      ),
    );
  const owners = [root['authorization'], ...taken.map(([, account]) => account)];
  remarks.push(...owners.flatMap((owner) => unusedPermissions(fields(owner), lineOf)));
  const everyPart = [
    readPart('', root, fields(root['authorization']), lineOf),
    ...taken.map(([account, value]) => readPart(account, fields(value), fields(value), lineOf)),
  ];
  // The first part holds the top-level settings, outside all accounts. Drop it if it has no users or mappings. Its
  // default permissions then apply to nobody, so only the subjects that they name are imported.
  const parts = everyPart.filter((part) => part.account !== '' || part.users.length + part.mappings.length > 0);
  const areApart = parts.length > 1;
  if (areApart && parts[0]?.account === '') {
    parts[0].account = WITHOUT_ACCOUNT;
    remarks.push(
      changed(`Users and mappings outside of the accounts are in the account ${WITHOUT_ACCOUNT} of the design.`),
    );
  }
  const names = new Set(parts.map((part) => part.account));
  const sharing = parts.filter((part) => part.shared.length > 0).map((part) => part.account);
  if (!areApart && sharing.length > 0)
    remarks.push(leftOut(`Jetlab took only the subjects in the exports and imports of ${sharing.join(', ')}.`));
  if (areApart) remarks.push(...parts.flatMap((part) => lostImports(part, names, source)));
  const roles = new Map<string, PlannedRole>();
  const lines: ReadLine[] = [];
  for (const { account, users, mappings, userLines, mappingLines } of parts) {
    const part = areApart ? account : '';
    for (const [at, user] of users.entries()) {
      const first = roles.has(user.name) && account !== '' ? `${account}-${user.name}` : user.name;
      let name = first;
      for (let n = 2; roles.has(name); n += 1) name = `${first}-${n}`;
      roles.set(name, { ...user, name, ...(areApart ? { account } : {}) });
      const why = name === user.name ? '' : 'An earlier user has the same name.';
      lines.push({
        part,
        line: userLines[at] ?? source.lineWith(user.name),
        found: user.name,
        is: 'role',
        became: name,
        why,
        whyIs: 'changed',
      });
    }
    for (const [at, { subject }] of mappings.entries())
      lines.push({
        part,
        line: mappingLines[at] ?? source.lineWith(subject),
        found: subject,
        is: 'mapping',
        became: subject,
        why: '',
      });
  }
  if (areApart) {
    const usages = usagesOf(parts);
    for (const [subject, { accounts, isShared }] of usages) {
      const why = accounts.length > 1 && !isShared ? 'These accounts do not share it.' : '';
      const [part, line] = [accounts.join(', '), source.lineWith(subject)];
      lines.push({ part, line, found: subject, is: 'subject', became: subject, why, whyIs: 'changed' });
    }
    remarks.push(...sameNames(usages).map((note) => changed(note)));
  }
  const [only] = taken.length === 1 ? taken : [];
  const design = designOf(
    {
      name: OWN_EXPORT.exec(source.text)?.[1] ?? only?.[0] ?? source.name,
      ...(areApart ? { accounts: parts.map((part) => plannedAccount(part, names)) } : {}),
      roles: [...roles.values()],
      mappings: parts.flatMap(({ account, mappings }) =>
        areApart ? mappings.map((mapping) => ({ ...mapping, account })) : mappings,
      ),
    },
    everyPart.flatMap((part) => [...part.usual, ...part.shared]),
  );
  if (all.length + design.roles.length + design.subjects.length === 0) return null;
  for (const [account] of Object.entries(fields(root['accounts'])).filter(([name]) => name === system))
    lines.push({ part: '', line: source.lineWith(account), found: account, is: 'left out', became: '', why: SYSTEM });
  const beside = source.documents.flatMap((document) =>
    hasInside(document, root) ? besideOptions(document, root, lineOf) : [],
  );
  if (source.documents.some((document) => hasInside(document, root)))
    for (const other of source.documents.map(fields).filter((document) => !hasInside(document, root)))
      for (const key of Object.keys(other).slice(0, 1))
        remarks.push(leftOut('Jetlab took nothing from the document that begins here.', source.lineOf(other, key)));
  if (Array.isArray(root['accounts']))
    remarks.push(leftOut('Jetlab does not read accounts that are only a list of names.', lineOf(root, 'accounts')));
  const variables = [...read.used].flatMap((name) =>
    ['', 'authorization/', 'accounts/*/'].map((map) => `${map}${name}/**`),
  );
  remarks.push(...unusedFields([root], [...USED, ...variables], lineOf, new Map(beside)));
  const choices = all.length > 1 ? all.map(([account]) => account) : [];
  return { kind: 'nats-server configuration', design, remarks, lines, parts: choices, hasPart: taken.length > 0 };
};

/** Keys whose values are subjects, or lists of them. */
const OF_SUBJECTS =
  /^(?:publish|subscribe|pub|sub|import|export|allow|deny|stream|service|subject|permissions?|default_permissions|to|destination|dest)$/;

/**
 * Removes each subject that is an undefined variable from the parsed configuration, in place. Returns the variables
 * that were removed.
 */
function openIn(value: unknown, variables: ReadonlySet<string>): Set<string> {
  const found = new Set<string>();
  const isOpen = (value: unknown): boolean =>
    typeof value === 'string' && variables.has(value) && found.add(value).size > 0;
  const walk = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    const holder = value as Fields;
    for (const [key, inner] of Object.entries(value)) {
      const all = Array.isArray(inner) ? inner : [inner];
      const known = OF_SUBJECTS.test(key) ? all.filter((item) => !isOpen(item)) : all;
      if (known.length === all.length) walk(inner);
      else if (known.length > 0 || key === 'deny') holder[key] = known;
      // The allow list has become empty, and an empty list would allow everything. So deny everything instead.
      else if (key === 'allow') {
        delete holder[key];
        holder['deny'] = '>';
      } else holder[key] = /^(?:pub|sub)/.test(key) ? { deny: '>' } : [];
    }
  };
  walk(value);
  return found;
}

/**
 * Returns the paths and lines of the fields in a YAML file that lie outside the server's options, such as the other values of a
 * Helm chart.
 */
function besideOptions(value: unknown, options: unknown, lineOf: LineOf, path = ''): [string, number | null][] {
  if (value === options || typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    hasInside(inner, options)
      ? besideOptions(inner, options, lineOf, `${path}${key}.`)
      : [[`${path}${key}`, lineOf(value, key)]],
  );
}

/** Whether a YAML document has a configuration of the server as text, as a ConfigMap does. */
function hasConfText(document: unknown): boolean {
  if (typeof document !== 'object' || document === null) return false;
  return Object.values(document).some((item) => (typeof item === 'string' ? PLANNED.test(item) : hasConfText(item)));
}

function hasInside(value: unknown, options: unknown): boolean {
  return value === options || Object.values(fields(value)).some((item) => hasInside(item, options));
}

/**
 * Parses the server options, from the server's own syntax or from YAML. Returns `null` if the text has no options that
 * a design uses.
 */
function optionsIn(source: ImportSource): ReturnType<typeof readConf> | null {
  const conf = PLANNED.test(source.text) ? readConf(source.text) : null;
  // Prefer the server's syntax: some configurations are valid YAML too, but YAML has no variables.
  if (
    conf !== null &&
    !('offset' in conf) &&
    Object.keys(conf.value).some((key) => PLANNED_KEYS.includes(key.toLowerCase()))
  )
    return conf;
  const inYaml = source.documents.map((document) => accountsIn(document, 0)).find((fields) => fields !== null);
  return inYaml === undefined
    ? conf
    : { value: inYaml as ConfMap, includes: [], open: new Set(), used: new Set(), repeated: [], offsets: new Map() };
}

const TEMPLATE = /\{\{-?\s*[^{}]*\}\}|<%|\{%/;
const SYSTEM = 'It is the account of the servers themselves.';
const OF_PERMISSIONS = [
  ...['publish', 'pub', 'import', 'subscribe', 'sub', 'export'].flatMap((list) => [`${list}/allow`, `${list}/deny`]),
  ...['allow_responses', 'publish_allow_responses'].flatMap((key) => [`${key}/max`, `${key}/expires`]),
].flatMap((path) => ['permissions', 'permission', 'default_permissions'].map((key) => `${key}/${path}`));
const OF_USERS = ['user', 'username', 'nkey', ...OF_PERMISSIONS];
const OF_MAPPINGS = ['mappings', 'maps'].flatMap((key) =>
  ['destination', 'dest', 'weight', 'cluster'].map((field) => `${key}/*/${field}`),
);
const OF_ACCOUNTS = [
  ...OF_USERS.map((user) => `users/${user}`),
  'user',
  ...OF_MAPPINGS,
  ...OF_PERMISSIONS,
  ...['stream/**', 'service/**', 'accounts'].map((item) => `exports/${item}`),
  ...['stream/account', 'stream/subject', 'service/account', 'service/subject', 'to', 'prefix'].map(
    (item) => `imports/${item}`,
  ),
];
/** The fields that this importer reads. */
const USED = [
  'system_account',
  'system',
  ...OF_MAPPINGS,
  ...OF_ACCOUNTS.flatMap((account) => [`accounts/*/${account}`, `authorization/${account}`]),
];

const PLANNED_KEYS = ['accounts', 'authorization', 'mappings', 'maps'];

/**
 * The name that the design gives the global account. The server's own name, `$G`, cannot be used in a configuration.
 */
const WITHOUT_ACCOUNT = 'DEFAULT';

const MAX_NAMED = 3;

type SubjectUsages = Map<string, { accounts: string[]; isShared: boolean }>;

/** Maps each subject to the accounts that use it, and records whether one of them exports or imports it. */
function usagesOf(parts: readonly Part[]): SubjectUsages {
  const usages: SubjectUsages = new Map();
  for (const { account, users, mappings, usual, shared } of parts) {
    for (const { subject } of designOf({ name: '', roles: users, mappings }, [...usual, ...shared]).subjects) {
      const usage = usages.get(subject) ?? { accounts: [], isShared: false };
      usage.accounts.push(account);
      usage.isShared ||= shared.includes(subject);
      usages.set(subject, usage);
    }
  }
  return usages;
}

/** Remarks about subjects that several accounts use independently. */
function sameNames(usages: SubjectUsages): string[] {
  const same = [...usages].flatMap(([subject, usage]) =>
    usage.accounts.length > 1 && !usage.isShared ? [subject] : [],
  );
  if (same.length === 0) return [];
  const more = same.length > MAX_NAMED ? ` and ${same.length - MAX_NAMED} more` : '';
  return [
    `Several accounts use the same subjects, each for itself: ${same.slice(0, MAX_NAMED).join(', ')}${more}. The design has each of them once. If they mean different things, take one account alone.`,
  ];
}

/**
 * Returns the account for the design. Leaves out its imports from accounts that are not in `names`, such as the system
 * account.
 */
function plannedAccount({ account, exports, imports }: Part, names: ReadonlySet<string>): PlannedAccount {
  const known = imports.filter(({ stream, service }) => names.has((stream ?? service)?.account ?? ''));
  return {
    name: account,
    ...(exports.length > 0 ? { exports } : {}),
    ...(known.length > 0 ? { imports: known } : {}),
  };
}

/** Remarks about the imports that `plannedAccount` leaves out. */
function lostImports({ account, imports }: Part, names: ReadonlySet<string>, source: ImportSource): Remark[] {
  return imports
    .flatMap(({ stream, service }) => stream ?? service ?? [])
    .filter((from) => !names.has(from.account))
    .map((from) =>
      leftOut(
        `${account} imports ${from.subject} from ${from.account}, which is not in the design.`,
        source.lineWith(from.subject),
      ),
    );
}

/** The part of a YAML file that has the options of the server, such as the values of a Helm chart. */
function accountsIn(value: unknown, depth: number): Fields | null {
  const map = fields(value);
  const owners = [...Object.values(fields(map['accounts'])), map['authorization']].map(fields);
  if (owners.some((owner) => Array.isArray(owner['users']))) return map;
  if (depth > MAX_LEVELS) return null;
  return Object.values(map).reduce<Fields | null>((found, item) => found ?? accountsIn(item, depth + 1), null);
}

/** The maximum depth to search for the options. In the NATS Helm chart they are under `config.merge`. */
const MAX_LEVELS = 4;

interface Part {
  account: string;
  users: PlannedRole[];
  mappings: PlannedMapping[];
  userLines: (number | null)[];
  mappingLines: (number | null)[];
  /** The subjects in the default permissions, which apply to users without permissions of their own. */
  usual: readonly string[];
  /** Subjects in exports and imports. */
  shared: readonly string[];
  exports: NonNullable<PlannedAccount['exports']>;
  imports: NonNullable<PlannedAccount['imports']>;
}

/**
 * Reads the users, mappings, exports and imports of one account.
 *
 * @param authorization the map that has the users: the account itself, or the `authorization` option of a server
 * without accounts
 */
function readPart(account: string, own: Fields, authorization: Fields, lineOf: LineOf): Part {
  const mappings = fields(own['mappings'] ?? own['maps']);
  const usual = permissionsOf(authorization);
  const [exports, imports] = [items(own['exports']).map(fields), items(own['imports']).map(fields)];
  return {
    account,
    users: usersOf(authorization).map((user) => ({
      name: text(user['user'] ?? user['username'] ?? user['nkey']) ?? 'user',
      ...(permissionsOf(user) ?? (singleUser(authorization) === undefined ? usual : {})),
    })),
    mappings: mappingsOf(mappings),
    userLines: usersOf(authorization).map((user) => lineOf(user, 'user') ?? lineOf(user, 'nkey')),
    mappingLines: Object.keys(mappings).map((subject) => lineOf(mappings, subject)),
    usual: [...(usual?.publish?.allow ?? []), ...(usual?.subscribe?.allow ?? [])],
    shared: [...exports, ...imports].flatMap(({ service, stream, to }) => [
      subjectIn(service ?? stream),
      text(to) ?? '',
    ]),
    exports: exports.map(({ stream, service, accounts }) => ({
      ...(stream === undefined ? { service: text(service) } : { stream: text(stream) }),
      ...(Array.isArray(accounts) ? { accounts: accounts.map(String) } : {}),
    })),
    imports: imports.map(({ stream, service, to, prefix }) => ({
      ...(stream === undefined ? { service: sharedOf(service) } : { stream: sharedOf(stream) }),
      ...(text(to) === undefined ? {} : { to: text(to) }),
      ...(text(prefix) === undefined ? {} : { prefix: text(prefix) }),
    })),
  };
}

function sharedOf(value: unknown): { account: string; subject: string } {
  const { account, subject } = fields(value);
  return { account: text(account) ?? '', subject: text(subject) ?? '' };
}

function usersOf(authorization: Fields): Fields[] {
  const user = singleUser(authorization);
  return user === undefined ? items(authorization['users']).map(fields) : [{ user }];
}

/** The user that `authorization` has in place of a list of users. */
function singleUser({ users, user, username }: Fields): unknown {
  return Array.isArray(users) ? undefined : (user ?? username);
}

/**
 * A remark about default permissions that apply to no user of the design. The server gives them only to those in a list
 * of users that have none of their own.
 */
function unusedPermissions(authorization: Fields, lineOf: LineOf): Remark[] {
  const key = ['permissions', 'permission', 'default_permissions'].find((name) => name in authorization);
  if (key === undefined) return [];
  const user = singleUser(authorization);
  if (user === undefined && usersOf(authorization).some((listed) => permissionsOf(listed) === undefined)) return [];
  const name = text(user) ?? 'user';
  const reason =
    user === undefined
      ? `No listed user inherits ${key}. The design has only the subjects that they allow, and no role for them.`
      : `The server ignores ${key} beside a single user, so ${name} may do everything, also in the design. To restrict ${name}, put it into a list of users.`;
  return [leftOut(reason, lineOf(authorization, key))];
}

function subjectIn(shared: unknown): string {
  return text(shared) ?? text(fields(shared)['subject']) ?? '';
}

/** Returns the permissions of a user or account; `undefined` if it has none of its own. */
function permissionsOf(owner: Fields): Pick<PlannedRole, 'publish' | 'subscribe' | 'allow_responses'> | undefined {
  const given = owner['permissions'] ?? owner['permission'] ?? owner['default_permissions'];
  if (given === undefined) return undefined;
  const lists = fields(given);
  const publish = listOf((lists['publish'] ?? lists['pub'] ?? lists['import']) as ConfValue | undefined);
  const subscribe = listOf((lists['subscribe'] ?? lists['sub'] ?? lists['export']) as ConfValue | undefined);
  const responses = (lists['allow_responses'] ?? lists['publish_allow_responses']) as ConfValue | undefined;
  return { publish, subscribe, allow_responses: responsesOf(responses) };
}

/**
 * Reads a permission in any form that the server accepts: a subject, a list of subjects, or a map with allow and deny.
 */
function listOf(value: ConfValue | undefined): PermissionList | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== 'object' || Array.isArray(value)) return { allow: strings(value) };
  const { allow, deny } = value;
  return { allow: strings(allow), deny: strings(deny) };
}

function strings(value: ConfValue | undefined): string[] | undefined {
  return value === undefined ? undefined : (Array.isArray(value) ? value : [value]).map(String);
}

function responsesOf(value: ConfValue | undefined): PlannedRole['allow_responses'] {
  const { max, expires } = fields(value);
  if (max === undefined && expires === undefined) return value === undefined || value === false ? undefined : true;
  return { max: max === undefined ? max : Number(max), expires: text(expires) };
}

function mappingsOf(map: Fields): PlannedMapping[] {
  return Object.entries(map).map(([subject, value]) => ({
    subject,
    to: (Array.isArray(value) ? value : [value]).map((target: ConfValue) => {
      if (typeof target !== 'object') return { subject: String(target) };
      const { destination, dest, weight, cluster } = target as ConfMap;
      return {
        subject: String(destination ?? dest ?? ''),
        weight: weight === undefined ? weight : Number.parseFloat(String(weight)),
        cluster: text(cluster),
      };
    }),
  }));
}
