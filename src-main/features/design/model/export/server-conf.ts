import {
  passwordVariable,
  type PermissionList,
  type PlannedMapping,
  type PlannedRole,
} from '#broker/cluster/access/model/roles.ts';
import type { Design, PlannedAccount } from '../document.ts';
import { accountName, accountOf, accountsOf } from '../isolation/accounts.ts';
import { comment } from './model.ts';

/**
 * The accounts of a design for nats-server.conf: mappings, users, permissions, exports and imports. Passwords come from
 * environment variables such as `PASSWORD_CHECKOUT`, so you can store the file with the code.
 */
export function serverConf(design: Design): string {
  const accounts = accountsOf(design);
  const what = accounts.length === 1 ? 'The account' : 'The accounts';
  const out = [
    `# ${what} of ${comment(design.name)}: include it in nats-server.conf. Passwords are taken from the environment.`,
    '# Use letters and digits for them, a letter first: the server reads the values as configuration.',
    'accounts {',
    ...accounts.flatMap((account) => accountLines(design, account)),
    '}',
  ];
  return `${out.join('\n')}\n`;
}

function accountLines(design: Design, account: PlannedAccount): string[] {
  const isOwn = (item: PlannedRole | PlannedMapping): boolean => accountOf(design, item) === account.name;
  const [roles, mappings] = [design.roles.filter(isOwn), design.mappings.filter(isOwn)];
  if (!isWritableKey(account.name)) return [`  ${leftOut(`the account ${account.name}`)}`];
  const name = account.name === '' ? quote(accountName(design)) : quoteKey(account.name);
  const out = [`  ${name} {`, '    jetstream: enabled'];
  if (roles.length > 0) out.push('    users: [', ...roles.flatMap(userLines), '    ]');
  if (mappings.length > 0) {
    out.push('    mappings {');
    for (const mapping of mappings) {
      const targets = mapping.to.map((target) => {
        const cluster = target.cluster === undefined ? '' : `, cluster: ${quote(target.cluster)}`;
        return `{ destination: ${quote(target.subject)}, weight: ${target.weight ?? 100}%${cluster} }`;
      });
      const line = isWritableKey(mapping.subject)
        ? `${quoteKey(mapping.subject)}: [ ${targets.join(', ')} ]`
        : leftOut(`the mapping of ${mapping.subject}`);
      out.push(`      ${line}`);
    }
    out.push('    }');
  }
  const { exports = [], imports = [] } = account;
  if (exports.length > 0) out.push('    exports: [', ...exports.map(exportLine), '    ]');
  if (imports.length > 0) out.push('    imports: [', ...imports.map(importLine), '    ]');
  return [...out, '  }'];
}

function exportLine({ stream, service, accounts }: NonNullable<PlannedAccount['exports']>[number]): string {
  const what = stream === undefined ? `service: ${quote(service ?? '')}` : `stream: ${quote(stream)}`;
  return `      { ${what}${accounts === undefined ? '' : `, accounts: [ ${accounts.map(quote).join(', ')} ]`} }`;
}

function importLine({ stream, service, to, prefix }: NonNullable<PlannedAccount['imports']>[number]): string {
  const { account, subject } = stream ?? service ?? { account: '', subject: '' };
  const from = `${stream === undefined ? 'service' : 'stream'}: { account: ${quote(account)}, subject: ${quote(subject)} }`;
  const location = [
    to === undefined ? '' : `, to: ${quote(to)}`,
    prefix === undefined ? '' : `, prefix: ${quote(prefix)}`,
  ];
  return `      { ${from}${location.join('')} }`;
}

/** Returns the names of the environment variables from which the configuration reads passwords. */
export function passwordVariables(design: Design): string[] {
  return design.roles.map((role) => passwordVariable(role.name));
}

function userLines(role: PlannedRole): string[] {
  const permissions = (['publish', 'subscribe'] as const).flatMap((side) => {
    const list = role[side];
    const entries = list === undefined ? [] : listEntries(list);
    return entries.length === 0 ? [] : [`${side}: { ${entries.join(', ')} }`];
  });
  const responses = role.allow_responses;
  if (responses === true) permissions.push('allow_responses: true');
  else if (typeof responses === 'object') {
    permissions.push(`allow_responses: { max: ${responses.max ?? 1}, expires: ${quote(responses.expires ?? '2m')} }`);
  }
  const lines = [`      {`, `        user: ${quote(role.name)}`, `        password: $${passwordVariable(role.name)}`];
  if (permissions.length > 0)
    lines.push('        permissions: {', ...permissions.map((line) => `          ${line}`), '        }');
  return [...lines, '      }'];
}

function listEntries(list: PermissionList): string[] {
  return (['allow', 'deny'] as const).flatMap((side) => {
    const entries = list[side];
    return entries === undefined || entries.length === 0 ? [] : [`${side}: [ ${entries.map(quote).join(', ')} ]`];
  });
}

/**
 * Whether a text can be written as a quoted key in nats-server.conf. Keys have no escapes, so a text with both single
 * and double quotes would end the key early, and the server would read the rest as configuration.
 */
function isWritableKey(text: string): boolean {
  return !text.includes('"') || !text.includes("'");
}

function leftOut(what: string): string {
  return `# Left out: ${comment(what)}. A key of this file cannot have both kinds of quotes.`;
}

/** Quotes a key without escaping, because the server's lexer supports no escapes in keys. */
function quoteKey(text: string): string {
  return text.includes('"') ? `'${text}'` : `"${text}"`;
}

/**
 * Quotes a value. Escapes only backslashes, quotes and ASCII control characters, because the server's lexer has no
 * Unicode escapes and reads \xHH as one byte.
 */
function quote(text: string): string {
  const escaped = text
    .replace(/[\\"]/g, '\\$&')
    .replace(/(?=\p{ASCII})\p{Cc}/gu, (c) => `\\x${c.charCodeAt(0).toString(16).padStart(2, '0')}`);
  return `"${escaped}"`;
}
