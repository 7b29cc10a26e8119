import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { Found } from '../../found.ts';
import type { ImportFormat } from '../../imported-design.ts';
import { remark } from '../../remarks/remark.ts';
import { doubtOfSubject } from '../../values/plain-names.ts';
import { gainsWildcard, subjectOf } from '../../values/read-name.ts';

const RULE = /^\s*(topic|pattern)\s+(?:(read|write|readwrite|deny)\s+)?(\S.*?)\s*$/;
const USER = /^\s*user\s+(\S.*?)\s*$/;
const OTHER = /^\s*(?:#.*)?$/;
const LISTS = ['publish', 'subscribe'] as const;

/** Imports an access control list of the MQTT broker Mosquitto. Its users become roles. */
export const importMosquitto: ImportFormat = (source) => {
  const lines = source.text.split('\n');
  if (!lines.some((line) => RULE.test(line)) || !lines.every((line) => [RULE, USER, OTHER].some((is) => is.test(line))))
    return null;
  const found = new Found();
  const roles = new Map<string, PlannedRole>();
  const users = new Set(lines.map((line) => USER.exec(line)?.[1]));
  // The rules for clients without a login, and the patterns, must not go to a user that has the name of their role.
  const freeName = (name: string): string => (users.has(name) ? freeName(`${name}_`) : name);
  let user = freeName('anonymous');
  for (const [at, line] of lines.entries()) {
    user = USER.exec(line)?.[1] ?? user;
    if (USER.test(line) && !roles.has(user)) roles.set(user, { name: user });
    const [, kind, access = 'readwrite', rule = ''] = RULE.exec(line) ?? [];
    const topic = rule.replaceAll('%u', '{user}').replaceAll('%c', '{client}');
    if (kind === undefined) continue;
    const subject = subjectOf(topic).replaceAll(/\{[^{}.]+\}/g, '*');
    const name = kind === 'pattern' ? freeName('everyone') : user;
    // The full wildcard and `$SYS` topics go only into the role's permissions. They do not become planned subjects.
    if (subject === '>' || subject.startsWith('$SYS.'))
      found.lines.push({ part: '', line: at + 1, found: rule, is: 'role', became: name, why: [] });
    else found.subject(topic, at + 1);
    const about = { name, subject, rule };
    if (subject === '>' && rule !== '#') found.remarks.push(remark('acl-wider', at + 1, about));
    if (subject.startsWith('$SYS.')) found.remarks.push(remark('acl-system', at + 1, about));
    if (/[\s"]/.test(rule)) found.remarks.push(...doubtOfSubject(rule, subject, at + 1));
    if (kind === 'pattern') found.remarks.push(remark('acl-pattern', at + 1, about));
    else if (topic !== rule) found.remarks.push(remark('acl-no-pattern', at + 1, about));
    if (gainsWildcard(rule, '/', /^[+#]$/)) found.remarks.push(remark('acl-wildcard', at + 1, about));
    // In MQTT, `a/#` matches `a` too.
    const parent = rule.endsWith('/#') && subject !== '>' ? [subject.slice(0, -'.>'.length)] : [];
    if (parent.length > 0) found.remarks.push(remark('acl-parent', at + 1, { ...about, parent }));
    const role = roles.get(name) ?? { name };
    const side = access === 'deny' ? 'deny' : 'allow';
    for (const list of LISTS) {
      if (access === (list === 'publish' ? 'read' : 'write')) continue;
      role[list] = { ...role[list], [side]: [...new Set([...(role[list]?.[side] ?? []), subject, ...parent])] };
    }
    roles.set(name, role);
  }
  return found.imported('Mosquitto access control list', source.name, { roles: [...roles.values()].map(closed) });
};

/**
 * Adds `deny: '>'` to a role's publish or subscribe permission if it has no allow list. Mosquitto denies whatever is
 * not allowed, but NATS allows everything if there is no allow list.
 */
function closed(role: PlannedRole): PlannedRole {
  const open = LISTS.filter((list) => role[list]?.allow === undefined);
  return {
    ...role,
    ...Object.fromEntries(open.map((list) => [list, { deny: [...new Set([...(role[list]?.deny ?? []), '>'])] }])),
  };
}
