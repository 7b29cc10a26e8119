import { formatFew } from '#basics/text/count.ts';
import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';
import type { PlannedAccount } from '#features/design/model/document.ts';
import { accountName } from '#features/design/model/isolation/accounts.ts';
import {
  designOf,
  fields,
  hasInside,
  text,
  type Fields,
  type ImportFormat,
  type ReadLine,
} from '../../imported-design.ts';
import { reason, remark, type Remark } from '../../remarks/remark.ts';
import { unusedFields } from '../../remarks/unused-fields.ts';
import type { ImportSource } from '../../source/source.ts';
import { conform } from '../../values/conform.ts';
import { lostNKeys, readPart, unusedPermissions, USED, type Part } from './conf-account.ts';
import { normalizeOptions } from './conf-keys.ts';
import { besideOptions, entryOfConfigMap, optionsIn } from './conf-options.ts';
import { removeOpenSubjects } from './conf-variables.ts';

/**
 * Matches the header of a configuration that Jetlab exported from a design, and captures the design's name. That name
 * need not be a valid account name.
 */
const OWN_EXPORT = /^# The account of (.+): include it in nats-server\.conf\./;

const TEMPLATE = /\{\{-?\s*[^{}]*\}\}|<%|\{%/;

/**
 * The name that the design gives the global account. The server's own name, `$G`, cannot be used in a configuration.
 */
const WITHOUT_ACCOUNT = 'DEFAULT';

/** Imports the users, permissions and mappings of a nats-server.conf. The system account is left out. */
export const importServerConf: ImportFormat = (source) => {
  const statements = source.uncommented.trim().split(/\n\s*/);
  if (statements.every((line) => /^include\s+\S+\.conf\b/.test(line)))
    return { offset: 0, text: 'The file only includes others. Import a folder that has them all' };
  const read = optionsIn(source);
  if (read !== null && 'offset' in read && TEMPLATE.test(source.text))
    return {
      offset: source.text.search(TEMPLATE),
      text: 'This is a template. Import what the server gets, with the values in it',
    };
  if (read === null || 'offset' in read) return read;
  const root = read.value;
  const lineOf: ImportSource['lineOf'] = (holder, key) => {
    const offset = read.offsets.get(holder)?.get(String(key));
    return offset === undefined ? source.lineOf(holder, key) : source.lineAt(offset);
  };
  const twice = normalizeOptions(root, read.used, lineOf);
  const misfits = conform(source, USED, { documents: [root], lineOf, isOpen: (value) => read.open.has(value) });
  const open = removeOpenSubjects([root['accounts'], root['authorization'], root['mappings']], read.open, lineOf);
  const system = text(root['system_account'] ?? root['system']) ?? '$SYS';
  const all = Object.entries(fields(root['accounts'])).filter(([account]) => account !== system);
  const taken = all.filter(([account]) => source.only === null || account === source.only);
  const remarks = [
    ...read.includes.map(({ file, offset }) => remark('conf-include', source.lineAt(offset), { file })),
    ...twice,
    ...misfits,
    ...open,
    ...read.unquoted.map((offset) => remark('conf-unquoted', source.lineAt(offset))),
    ...read.repeated.map(({ key, offset }) =>
      remark(read.used.has(key) ? 'conf-reassigned' : 'repeated-key', source.lineAt(offset), { key }),
    ),
  ];
  const owners = [source.only === null && root['authorization'], ...taken.map(([, account]) => account)];
  remarks.push(...owners.flatMap((owner) => unusedPermissions(fields(owner), lineOf)));
  remarks.push(...owners.flatMap((owner) => lostNKeys(fields(owner), lineOf)));
  const everyPart = [
    ...(source.only === null ? [readPart('', root, fields(root['authorization']), lineOf)] : []),
    ...taken.map(([account, value]) => readPart(account, fields(value), fields(value), lineOf)),
  ];
  // The first part holds the top-level settings, outside all accounts. Drop it if it has no users or mappings. Its
  // default permissions then apply to nobody, so only the subjects that they name are imported.
  const parts = everyPart.filter((part) => part.account !== '' || part.users.length + part.mappings.length > 0);
  const areApart = parts.length > 1;
  if (areApart && parts[0]?.account === '') {
    let name = WITHOUT_ACCOUNT;
    while (Object.hasOwn(fields(root['accounts']), name)) name += '_';
    parts[0].account = name;
    remarks.push(remark('conf-global-account', null, { name }));
  }
  const names = new Set(parts.map((part) => part.account));
  const sharing = parts.filter((part) => part.shared.length > 0).map((part) => part.account);
  if (!areApart && sharing.length > 0) remarks.push(remark('conf-sharing', null, { sharing }));
  if (areApart) remarks.push(...parts.flatMap((part) => lostImports(part, names)));
  const { roles, lines } = rolesOf(parts, source);
  if (areApart) {
    const same: string[] = [];
    for (const [subject, { accounts, isShared }] of usagesOf(parts)) {
      const why = accounts.length > 1 && !isShared ? [reason('conf-not-shared')] : [];
      const [part, line] = [accounts.join(', '), source.lineWith(subject)];
      lines.push({ part, line, found: subject, is: 'subject', became: subject, why });
      if (why.length > 0) same.push(subject);
    }
    if (same.length > 0) remarks.push(remark('conf-same-subjects', null, { subjects: formatFew(same, 3) }));
  }
  const [only] = taken.length === 1 ? taken : [];
  const design = designOf(
    {
      name: OWN_EXPORT.exec(source.text)?.[1] ?? only?.[0] ?? source.name,
      ...(areApart ? { accounts: parts.map((part) => plannedAccount(part, names)) } : {}),
      roles,
      mappings: parts.flatMap(({ account, mappings }) =>
        areApart ? mappings.map((mapping) => ({ ...mapping, account })) : mappings,
      ),
    },
    everyPart.flatMap((part) => [...part.usual, ...part.shared]),
  );
  if (all.length + design.roles.length + design.subjects.length === 0) return null;
  if (Object.hasOwn(fields(root['accounts']), system)) {
    const line = lineOf(root['accounts'], system);
    lines.push({ part: '', line, found: system, is: 'left out', became: '', why: [reason('conf-system')] });
  }
  const beside = source.documents.flatMap((document) =>
    hasInside(document, root) ? besideOptions(document, root, lineOf) : [],
  );
  remarks.push(...otherDocuments(source, root));
  const entry = entryOfConfigMap(source);
  if (entry !== null) remarks.push(remark('conf-entry', source.lineAt(entry.offset), { key: entry.key }));
  const variables = [...read.used].flatMap((name) =>
    ['', 'authorization/', 'accounts/*/'].map((map) => `${map}${name}/**`),
  );
  const unchosen = all.filter((one) => !taken.includes(one)).map(([account]) => `accounts/${account}/**`);
  remarks.push(...unusedFields([root], [...USED, ...variables, ...unchosen], lineOf, new Map(beside)));
  // A design with one account lists none. On a server, an account under another name does not have its streams.
  if (!areApart && only !== undefined && accountName(design) !== only[0])
    remarks.push(remark('conf-account-name', lineOf(root['accounts'], only[0]), { account: only[0] }));
  const choices = all.length > 1 ? all.map(([account]) => account) : [];
  const named = !areApart && only?.[0] === design.name ? { account: design.name } : {};
  const hasPart = taken.length > 0;
  return { kind: 'nats-server configuration', design, remarks, lines, parts: choices, hasPart, ...named };
};

/** Converts each user to a role with a unique name, and lists what became of each user and mapping. */
function rolesOf(parts: readonly Part[], source: ImportSource): { roles: PlannedRole[]; lines: ReadLine[] } {
  const areApart = parts.length > 1;
  const roles = new Map<string, PlannedRole>();
  const lines: ReadLine[] = [];
  for (const { account, users, mappings, userLines, mappingLines } of parts) {
    const part = areApart ? account : '';
    for (const [at, user] of users.entries()) {
      const first = roles.has(user.name) && account !== '' ? `${account}-${user.name}` : user.name;
      let name = first;
      for (let n = 2; roles.has(name); n += 1) name = `${first}-${n}`;
      roles.set(name, { ...user, name, ...(areApart ? { account } : {}) });
      const why = name === user.name ? [] : [reason('conf-same-user')];
      const line = userLines[at] ?? source.lineWith(user.name);
      lines.push({ part, line, found: user.name, is: 'role', became: name, why });
    }
    for (const [at, { subject, to }] of mappings.entries()) {
      const why = to.length > 0 && to.every((target) => target.subject) ? [] : [reason('conf-no-destination')];
      const line = mappingLines[at] ?? source.lineWith(subject);
      lines.push({ part, line, found: subject, is: 'mapping', became: subject, why });
    }
  }
  return { roles: [...roles.values()], lines };
}

/** Reports the documents of a YAML file as left out, except the document that has the server's options. */
function otherDocuments(source: ImportSource, options: Fields): Remark[] {
  const others = source.documents.map(fields).filter((document) => !hasInside(document, options));
  if (others.length === source.documents.length) return [];
  return others.flatMap((other) =>
    Object.keys(other)
      .slice(0, 1)
      .map((key) => remark('conf-other-document', source.lineOf(other, key))),
  );
}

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

/**
 * Returns the account for the design. Leaves out its imports from accounts that are not in `names`, such as the system
 * account.
 */
function plannedAccount({ account, exports, imports }: Part, names: ReadonlySet<string>): PlannedAccount {
  const known = imports.filter(({ stream, service }) => names.has((stream ?? service)?.account ?? ''));
  return { name: account, ...(exports.length > 0 && { exports }), ...(known.length > 0 && { imports: known }) };
}

/** Remarks about the imports that `plannedAccount` leaves out. */
function lostImports({ account, imports, importLines }: Part, names: ReadonlySet<string>): Remark[] {
  return imports.flatMap(({ stream, service }, at) => {
    const from = stream ?? service;
    if (from === undefined || names.has(from.account)) return [];
    const code = from.account === '' ? 'conf-import-no-account' : 'conf-lost-import';
    return remark(code, importLines[at], { ...from, owner: account });
  });
}
