import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';
import type { UsedSubjects } from '#broker/observe/call/model/used-subjects.ts';
import type { Design } from '../document.ts';
import type { Change } from '../edit/change.ts';

/** The name of the role for a program. A role is also a user of the lab, whose name has no spaces. */
export function roleNameOf(program: string): string {
  return program.replaceAll(/[^\w.-]+/g, '-').replaceAll(/^-|-$/g, '') || 'program';
}

/** The role with the least permissions for the calls of a program. It keeps the other fields of an earlier role. */
function roleOfCalls(name: string, { publish, subscribe, responses }: UsedSubjects, before?: PlannedRole): PlannedRole {
  const { allow_responses: _, ...kept } = before ?? { name };
  const responds = responses > 0;
  return {
    ...kept,
    // An empty allow list would allow everything. With `allow_responses` and no list, replies are all that is allowed.
    ...(publish.length > 0 ? { publish: { allow: publish } } : { publish: responds ? undefined : { deny: ['>'] } }),
    subscribe: subscribe.length === 0 ? { deny: ['>'] } : { allow: subscribe },
    // How many parts a reply has varies from one request to the next.
    ...(responds && { allow_responses: responses === 1 || { max: -1 } }),
  };
}

/** The permissions as lines to read. */
export function permissionLines({ publish, subscribe, responses }: UsedSubjects): string[] {
  const list = (title: string, all: string[]) => (all.length === 0 ? [] : [title, ...all.map((each) => `  ${each}`)]);
  const replies = responses > 1 ? 'allow_responses, any number for a request' : 'allow_responses';
  return [...list('publish', publish), ...list('subscribe', subscribe), ...(responses > 0 ? [replies] : [])];
}

/** Returns the edit that adds this role to a design, or replaces the permissions of the role of that name. */
export function putRoleOfCalls(design: Design, name: string, used: UsedSubjects): Change {
  const at = design.roles.findIndex((role) => role.name === name);
  const entries = Object.entries(roleOfCalls(name, used, design.roles[at])).filter(([, value]) => value !== undefined);
  const insert = [Object.fromEntries(entries) as PlannedRole];
  return at === -1
    ? { title: `Add role ${name}`, steps: [{ list: 'roles', at: design.roles.length, remove: 0, insert }] }
    : { title: `Limit ${name} to its calls`, steps: [{ list: 'roles', at, remove: 1, insert }] };
}
