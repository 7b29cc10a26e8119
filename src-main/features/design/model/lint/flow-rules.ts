import { mayPublish, maySubscribe } from '#basics/subject/permission.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { mappingLoops, mappingShares } from '#basics/subject/transform/mapping.ts';
import { describeTransformProblem, parseTransform } from '#basics/subject/transform/transform.ts';
import { type PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { rolesOf, subscriberName, subscriberQueue, type Design, type PlannedSubject } from '../document.ts';
import { updateItem } from '../edit/items.ts';
import { accountOf } from '../isolation/accounts.ts';
import { neededSubjects } from '../isolation/least.ts';
import { permissionsOf } from '../match/match-test.ts';
import { toPattern } from '../tokens.ts';
import type { Fix, RuleResult, ViolationTarget } from './violation.ts';

/** Reports roles that may publish or subscribe without restriction: they have no allow list, or it contains `>`. */
export function checkRoles(roles: readonly PlannedRole[]): RuleResult[] {
  return roles.flatMap((role) =>
    (['publish', 'subscribe'] as const).flatMap((side): RuleResult[] => {
      const { allow = [], deny = [] } = role[side] ?? {};
      const isMissing = allow.length === 0 && !(side === 'publish' && permissionsOf(role).allowResponses);
      if (deny.includes('>') || !(isMissing || allow.some((entry) => entry.split(/\s/)[0] === '>'))) return [];
      const does = side === 'publish' ? 'publish on' : 'subscribe to';
      const which = deny.length === 0 ? 'every subject' : 'every subject that is not denied';
      const why = isMissing ? ', because it has no list of allowed subjects' : '';
      const text = `${role.name} can ${does} ${which}${why}.`;
      return [
        {
          rule: 'permission-allows-all',
          target: { is: 'role', role: role.name },
          text,
          fixes: [allowPlanned(role, side)],
        },
      ];
    }),
  );
}

/**
 * Returns a fix that limits the role's publish or subscribe permissions to the subjects that its services need
 * according to the design.
 */
function allowPlanned({ name }: PlannedRole, side: 'publish' | 'subscribe'): Fix {
  return {
    title: 'Allow only planned subjects',
    safe: false,
    change: (design) => {
      const allow = neededSubjects(design, name)[side];
      const at = design.roles.findIndex((role) => role.name === name);
      const { deny } = design.roles[at]?.[side] ?? {};
      // An empty allow list would allow everything, so deny everything instead.
      return updateItem(design, 'roles', at, { [side]: allow.length === 0 ? { deny: ['>'] } : { allow, deny } });
    },
  };
}

/**
 * Checks that the roles permit what the design's publishers and subscribers do. Caches the violations of a subject
 * until that subject or a role changes.
 */
export class PermissionLint {
  #roles: readonly PlannedRole[] = [];
  #known = new WeakMap<PlannedSubject, readonly Denied[]>();
  #byService = new Map<string, PlannedRole[]>();

  check({ roles, subjects }: Pick<Design, 'roles' | 'subjects'>): RuleResult[] {
    if (roles.length === 0) return [];
    if (roles !== this.#roles) {
      this.#roles = roles;
      this.#known = new WeakMap();
      this.#byService = new Map();
    }
    const found = new Map<string, Denied[]>();
    for (const subject of subjects) {
      let known = this.#known.get(subject);
      if (known === undefined) {
        known = this.#deniedOf(subject);
        this.#known.set(subject, known);
      }
      for (const item of known) {
        const key = `${item.side} ${item.service}`;
        const same = found.get(key);
        if (same === undefined) found.set(key, [item]);
        else same.push(item);
      }
    }
    return [...found.values()].map(describeDenied);
  }

  #deniedOf({ subject, publishers = [], subscribers = [] }: PlannedSubject): Denied[] {
    const denied: Denied[] = [];
    const pattern = toPattern(subject);
    for (const service of publishers) {
      const roles = this.#rolesOf(service);
      if (roles.length === 0 || roles.some((role) => mayPublish(permissionsOf(role), pattern).allowed)) continue;
      denied.push({ role: roles[0] as PlannedRole, service, side: 'publish', subject, pattern });
    }
    for (const subscriber of subscribers) {
      const service = subscriberName(subscriber);
      const queue = subscriberQueue(subscriber);
      const roles = this.#rolesOf(service);
      if (roles.length === 0 || roles.some((role) => maySubscribe(permissionsOf(role), pattern, queue).allowed))
        continue;
      denied.push({ role: roles[0] as PlannedRole, service, side: 'subscribe', subject, pattern });
    }
    return denied;
  }

  #rolesOf(service: string): PlannedRole[] {
    const found = this.#byService.get(service) ?? rolesOf(this.#roles, service);
    this.#byService.set(service, found);
    return found;
  }
}

/** A subject that a service uses in the design, but that the service's role does not permit. */
interface Denied {
  role: PlannedRole;
  service: string;
  side: 'publish' | 'subscribe';
  subject: string;
  pattern: string;
}

/**
 * Creates one violation for the subjects that a service is denied.
 *
 * @param all the denied subjects of one service, either for publishing or for subscribing
 */
function describeDenied(all: readonly Denied[]): RuleResult {
  const [{ role, service, side, subject, pattern }, ...others] = all as [Denied, ...Denied[]];
  const does = side === 'publish' ? 'publishes' : 'receives';
  const what = others.length === 0 ? subject : `${subject} and ${others.length} more`;
  const fix: Fix = {
    title: others.length === 0 ? `Permit ${pattern}` : `Permit ${all.length} subjects`,
    safe: false,
    change: (design) => {
      const at = design.roles.findIndex((candidate) => candidate.name === role.name);
      const lists = design.roles[at]?.[side] ?? {};
      const patterns = all.map((item) => item.pattern);
      const deny = (lists.deny ?? []).filter(
        (entry) => !patterns.some((pattern) => subjectsCollide(entry.split(/\s/)[0] ?? '', pattern)),
      );
      const isLimited = lists.allow !== undefined || permissionsOf(role).allowResponses;
      const allow = isLimited ? [...new Set([...(lists.allow ?? []), ...patterns])] : undefined;
      return updateItem(design, 'roles', at, { [side]: { ...lists, deny: deny.length > 0 ? deny : undefined, allow } });
    },
  };
  return {
    rule: 'permission-denies',
    target: { is: 'role', role: role.name },
    also: all.map((item) => ({ is: 'subject', subject: item.subject })),
    text: `${service} ${does} ${what}, but its role ${role.name} does not permit this.`,
    fixes: [fix],
  };
}

export function checkMappings(design: Design): RuleResult[] {
  const reported: RuleResult[] = [];
  const { mappings } = design;
  for (const [at, mapping] of mappings.entries()) {
    const target: ViolationTarget = { is: 'mapping', subject: mapping.subject };
    const problems = mapping.to.flatMap(({ subject }) =>
      parseTransform(mapping.subject, subject).problems.map((problem) => describeTransformProblem(problem, subject)),
    );
    for (const problem of problems)
      reported.push({ rule: 'mapping-refused', target, text: `${mapping.subject}: ${problem}.` });
    const shares = mappingShares(mapping);
    if (shares === null) {
      reported.push({
        rule: 'mapping-refused',
        target,
        text: `The weights of ${mapping.subject} add up to more than 100 percent.`,
      });
    }
    const dropped = shares?.find((share) => share.subject === null);
    if (dropped !== undefined) {
      reported.push({
        rule: 'mapping-drops',
        target,
        text: `${mapping.subject} loses ${dropped.share} percent of its messages.`,
      });
    }
    for (const other of mappings.slice(0, at)) {
      const isSameAccount = accountOf(design, other) === accountOf(design, mapping);
      if (!isSameAccount || !subjectsCollide(other.subject, mapping.subject)) continue;
      const text = `${other.subject} and ${mapping.subject} match the same subjects. The server uses only one of them.`;
      reported.push({ rule: 'mapping-overlaps', target, also: [{ is: 'mapping', subject: other.subject }], text });
    }
  }
  for (const own of Map.groupBy(mappings, (mapping) => accountOf(design, mapping)).values()) {
    for (const loop of mappingLoops(own)) {
      const names = loop.map((at) => own[at]?.subject ?? '');
      const text = `${[...names, names[0] ?? ''].join(' → ')}: these mappings form a circle and only exchange subjects.`;
      reported.push({ rule: 'mapping-loops', target: { is: 'mapping', subject: names[0] ?? '' }, text });
    }
  }
  return reported;
}
