import { checkSubject, describeSubjectProblem, hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { isMemberStep, type ExperimentFile, type UserSpec } from '#broker/experiment/model/experiment-file.ts';
import type { Wrong } from '#platform/workspace/files/yaml/read-yaml-file.ts';

/**
 * Finds the errors that depend on several parts of the experiment, such as names that are not defined, or subjects that
 * the stream does not capture.
 */
export function checkReferences(file: ExperimentFile): Wrong[] {
  return [
    ...checkNames(file),
    ...checkUsers(file),
    ...checkSubjects(file),
    ...checkAims(file, [], file),
    ...checkSteps(file),
  ];
}

/** Checks that no stream or consumer has more replicas than the lab has nodes. */
export function checkReplicas({ stream, consumers }: ExperimentFile, nodes: number): Wrong[] {
  const wanted = [
    { path: ['stream', 'num_replicas'], replicas: stream.num_replicas },
    ...consumers.map((consumer, i) => ({
      path: ['consumers', i, 'num_replicas'],
      replicas: consumer.num_replicas ?? 1,
    })),
  ];
  return wanted
    .filter(({ replicas }) => replicas > nodes)
    .map(({ path, replicas }) => ({
      path,
      text: `${replicas} replicas need ${replicas} nodes, but the lab has ${nodes}`,
    }));
}

function checkNames(file: ExperimentFile): Wrong[] {
  return (['users', 'publishers', 'consumers'] as const).flatMap((list) => {
    const names = file[list].map((item) => item.name);
    return names.flatMap((name, i) =>
      names.indexOf(name) < i ? [{ path: [list, i, 'name'], text: `There are two ${list} named ${name}` }] : [],
    );
  });
}

/**
 * Checks that every user named by a client or a step exists, and that the subjects in the users' permissions are valid.
 */
function* checkUsers({ users, publishers, consumers, steps }: ExperimentFile): Generator<Wrong> {
  const unknown = (user: string | undefined, path: PropertyKey[]): Wrong[] =>
    user === undefined || users.some(({ name }) => name === user)
      ? []
      : [{ path: [...path, 'user'], text: `There is no user ${user}` }];
  for (const [i, user] of users.entries()) yield* checkPermissions(user, ['users', i]);
  for (const [i, { user }] of publishers.entries()) yield* unknown(user, ['publishers', i]);
  for (const [i, { user }] of consumers.entries()) yield* unknown(user, ['consumers', i]);
  for (const [i, step] of steps.entries()) {
    if (step.do !== 'change' || step.login.kind === 'login.certificate') continue;
    yield* unknown(step.login.user, ['steps', i, 'login']);
    if (step.login.kind === 'login.permissions') yield* checkPermissions(step.login, ['steps', i, 'login']);
  }
}

function* checkPermissions(pick: Pick<UserSpec, 'publish' | 'subscribe'>, path: PropertyKey[]): Generator<Wrong> {
  for (const side of ['publish', 'subscribe'] as const) {
    for (const list of ['allow', 'deny'] as const) {
      for (const [k, subject] of (pick[side]?.[list] ?? []).entries()) {
        const [problem] = checkSubject(subject);
        if (problem) yield { path: [...path, side, list, k], text: describeSubjectProblem(problem) };
      }
    }
  }
}

function* checkSubjects({ stream, publishers }: ExperimentFile): Generator<Wrong> {
  for (const [i, { subjects }] of publishers.entries()) {
    for (const [k, subject] of subjects.entries()) {
      const path = ['publishers', i, 'subjects', k];
      const [problem] = checkSubject(subject);
      if (problem) yield { path, text: describeSubjectProblem(problem) };
      else if (hasWildcard(subject)) yield { path, text: 'You cannot publish to a subject with wildcards' };
      else if (!stream.subjects.some((pattern) => subjectMatches(subject, pattern))) {
        yield { path, text: `${stream.name} does not store ${subject}, only ${stream.subjects.join(', ')}` };
      }
    }
  }
}

/**
 * Checks that every Raft group that a fault targets is that of the experiment's own stream or consumers, or the meta
 * group.
 */
function checkAims(value: unknown, path: PropertyKey[], file: ExperimentFile): Wrong[] {
  if (typeof value !== 'object' || value === null) return [];
  const { by, group } = value as Partial<NodeAim> & { group?: string };
  if ((by === 'leader' || by === 'follower') && group !== undefined && !groupsOf(file).includes(group)) {
    return [
      { path: [...path, 'group'], text: `There is no group ${group}. Choose one of ${groupsOf(file).join(', ')}` },
    ];
  }
  return Object.entries(value).flatMap(([key, inner]) =>
    checkAims(inner, [...path, Array.isArray(value) ? Number(key) : key], file),
  );
}

function groupsOf({ stream, consumers }: ExperimentFile): string[] {
  return ['meta', `stream/${stream.name}`, ...consumers.map(({ name }) => `consumer/${stream.name}/${name}`)];
}

function checkSteps({ steps, publishers, consumers }: ExperimentFile): Wrong[] {
  const wrong: Wrong[] = [];
  const set = new Set<string>();
  const requireName = (kind: 'publisher' | 'consumer', named: object, path: PropertyKey[]): void => {
    const name = (named as Record<string, unknown>)[kind];
    const known = (kind === 'publisher' ? publishers : consumers).map((item) => item.name);
    if (typeof name !== 'string' || known.includes(name)) return;
    wrong.push({ path: [...path, kind], text: `There is no ${kind} ${name}` });
  };
  for (const [i, step] of steps.entries()) {
    const client =
      step.do === 'situation'
        ? step.client
        : step.do === 'inject' && 'program' in step.fault
          ? step.fault.program
          : null;
    if (client !== null && ![...publishers, ...consumers].some(({ name }) => name === client)) {
      wrong.push({ path: ['steps', i], text: `There is no publisher or consumer ${client}` });
    }
    if (step.do === 'inject' || step.do === 'situation' || step.do === 'misbehave' || step.do === 'change') {
      if (set.has(step.id))
        wrong.push({ path: ['steps', i, 'id'], text: `An earlier step already has the id ${step.id}` });
      set.add(step.id);
    }
    if (step.do === 'heal' && !set.has(step.id)) {
      wrong.push({ path: ['steps', i, 'id'], text: `No earlier step has the id ${step.id}` });
    }
    for (const [key, aim] of isMemberStep(step) ? Object.entries<unknown>(step) : []) {
      const { fault } = aim as { fault?: string };
      if (fault === undefined || set.has(fault)) continue;
      wrong.push({ path: ['steps', i, key, 'fault'], text: `No earlier step has the id ${fault}` });
    }
    if (step.do === 'pause' && typeof step.for === 'object' && step.for.from > step.for.to) {
      wrong.push({ path: ['steps', i, 'for'], text: 'from must not be longer than to' });
    }
    const named =
      step.do === 'misbehave'
        ? { value: step.client, key: 'client' }
        : step.do === 'wait'
          ? { value: step.for, key: 'for' }
          : step.do === 'assert'
            ? { value: step.that, key: 'that' }
            : null;
    if (named === null || typeof named.value !== 'object') continue;
    if ('fault' in named.value && !set.has(named.value.fault)) {
      wrong.push({ path: ['steps', i, named.key, 'fault'], text: `No earlier step has the id ${named.value.fault}` });
    }
    requireName('publisher', named.value, ['steps', i, named.key]);
    requireName('consumer', named.value, ['steps', i, named.key]);
  }
  return wrong;
}
