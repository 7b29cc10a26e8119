import { subjectsCollide } from '#basics/subject/subject.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { everyInsteadOfNone } from '#features/config/model/consumer/defaults.ts';
import { compareWithLive, withFittingWindow, type Difference } from '#features/design/model/compare/compare.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import {
  consumerFilters,
  consumerName,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '#features/design/model/document.ts';
import { firstAccountOnly } from '#features/design/model/isolation/accounts.ts';
import { consumerWire, wire, type Config } from '#features/design/model/wire-config.ts';

/** The text for an asset that does not answer. Jetlab cannot tell why: its nodes may be down, or in an election. */
export const SILENT = 'no leader answers for it';

/**
 * One step of an apply, which changes the cluster to match the design. `undo` reverses the step if a later step fails.
 */
export interface ApplyStep {
  id: string;
  kind: Difference['kind'] | 'account';
  name: string;
  does: 'create' | 'update' | 'delete' | 'reload';
  /** Such as "Update ORDERS: subjects, max_age". */
  title: string;
  /** Why the server or Jetlab refuses the step. If any step has such a reason, Jetlab applies nothing. */
  refused: string[];
  /** Whether the planned configuration must be corrected, so that creating the stream or consumer anew is no cure. */
  isInvalid?: boolean;
  /** What the step deletes. */
  loses: string[];
  /** Why Jetlab cannot undo the step after a later failure, as a sentence. `null` if it can. */
  irreversible: string | null;
  /**
   * A sentence that describes the stored data that the step deletes. A command shows it and asks for confirmation if
   * the user did not request the deletion explicitly, for example during the set-up of a project or an undo.
   */
  question?: string;
  /** Says which waiting messages a consumer no longer gets. An undo asks for confirmation of that. */
  skips?: string;
  request:
    | { do: 'put-stream'; config: Config; isNew: boolean }
    | { do: 'delete-stream'; stream: string }
    /** Recreates a stream with its earlier configuration, but without its messages. */
    | { do: 'restore-stream'; config: Config; consumers: readonly Config[] }
    /** Restores a deleted stream with its messages and consumers from a snapshot. */
    | { do: 'put-back'; stream: string; snapshot: string }
    | { do: 'put-consumer'; stream: string; config: Config; isNew: boolean }
    | { do: 'delete-consumer'; stream: string; consumer: string }
    | { do: 'account'; mappings: Design['mappings']; roles: Design['roles'] };
  undo: ApplyStep['request'];
}

/**
 * Plans the steps of an apply in an order that works: a stream gives up subjects before another stream takes them, and
 * streams come before their consumers. Deletions come last. A stream, or a work queue's consumer, is deleted earlier
 * if the plan needs its subjects for another stream or consumer.
 *
 * @param remove items to delete that are only in the cluster: `stream:NAME`, `consumer:STREAM/NAME`, `mapping:…`,
 * `role:…`
 */
export function planApply(design: Design, live: LiveAssets, remove: ReadonlySet<string>): ApplyStep[] {
  const differences = compareWithLive(design, live);
  const narrowing: ApplyStep[] = [];
  const streams: ApplyStep[] = [];
  const consumers: ApplyStep[] = [];
  const first: ApplyStep[] = [];
  const replaced: ApplyStep[] = [];
  const last: ApplyStep[] = [];
  const wanted = design.streams.flatMap((stream) => streamSubjects(stream));
  const isDeleted = (kind: Difference['kind'], name: string): boolean =>
    remove.has(`${kind}:${name}`) &&
    differences.some(
      (difference) => difference.kind === kind && difference.name === name && difference.state === 'live-only',
    );
  for (const difference of differences) {
    const { kind, name, state } = difference;
    if (kind === 'stream' && (state === 'plan-only' || state === 'differs')) {
      const [plan, there] = [streamOf(design.streams, name), streamOf(live.streams, name)];
      if (plan === undefined) continue;
      const step = putStream(plan, there, difference);
      const narrows = there !== undefined && gives(there, plan, design.streams);
      // If a stream both gives up subjects and gains new ones, split its update in two. The first update runs early and
      // only removes subjects, so that other streams can take those subjects.
      if (narrows && there !== undefined && takes(there, plan)) {
        narrowing.push(half(plan, there));
        streams.push(step);
      } else (narrows ? narrowing : streams).push(step);
    } else if (kind === 'consumer' && (state === 'plan-only' || state === 'differs')) {
      const step = putConsumer(design, live, difference);
      if (step !== null) consumers.push(step);
    } else if (isDeleted(kind, name)) {
      if (kind === 'stream') {
        const there = streamOf(live.streams, name);
        const isBlocking = (there === undefined ? [] : streamSubjects(there)).some((item) =>
          wanted.some((other) => subjectsCollide(item, other)),
        );
        (isBlocking ? first : last).push(deleteStream(name, live));
        // A consumer needs a step of its own only if its stream stays, because deleting a stream deletes its consumers.
      } else if (kind === 'consumer' && !isDeleted('stream', name.split('/', 1)[0] ?? ''))
        (blocksWorkQueue(name, design, live) ? replaced : last).push(deleteConsumer(name, live));
    } else if (state === 'silent') {
      const step = deleteStream(name, live);
      first.push({
        ...step,
        id: `${kind}:${name}`,
        kind,
        does: 'update',
        title: `Update ${name}`,
        refused: [SILENT],
        loses: [],
      });
    }
  }
  const account = accountStep(design, live, differences, remove);
  return [
    ...narrowing,
    ...first,
    ...streams,
    ...replaced,
    ...consumers,
    ...(account === null ? [] : [account]),
    ...last,
  ];
}

function streamOf(streams: readonly PlannedStream[], name: string): PlannedStream | undefined {
  return streams.find((stream) => stream.name === name);
}

/** Whether a stream gives up subjects that another stream of the plan takes. */
function gives(there: PlannedStream, plan: PlannedStream, streams: readonly PlannedStream[]): boolean {
  const next = new Set(streamSubjects(plan));
  const given = streamSubjects(there).filter((subject) => !next.has(subject));
  return (
    given.length > 0 &&
    streams.some(
      (stream) =>
        stream !== plan && streamSubjects(stream).some((other) => given.some((s) => subjectsCollide(s, other))),
    )
  );
}

/**
 * Whether the live consumer `name` is on a work queue and reads subjects that a planned consumer needs. A work queue
 * allows only one consumer for each subject.
 */
function blocksWorkQueue(name: string, design: Design, live: LiveAssets): boolean {
  const there = live.consumers.find((consumer) => `${consumer.stream}/${consumerName(consumer)}` === name);
  if (there === undefined || streamOf(live.streams, there.stream)?.['retention'] !== 'workqueue') return false;
  const subjectsOf = (consumer: PlannedConsumer): readonly string[] =>
    consumerFilters(consumer).length === 0 ? ['>'] : consumerFilters(consumer);
  const wanted = design.consumers.filter(({ stream }) => stream === there.stream).flatMap(subjectsOf);
  return subjectsOf(there).some((subject) => wanted.some((other) => subjectsCollide(subject, other)));
}

function takes(there: PlannedStream, plan: PlannedStream): boolean {
  const before = new Set(streamSubjects(there));
  return streamSubjects(plan).some((subject) => !before.has(subject));
}

function putStream(plan: PlannedStream, there: PlannedStream | undefined, difference: Difference): ApplyStep {
  const { name } = plan;
  const planned = wire(there === undefined ? plan : withFittingWindow(plan, there));
  const isNew = there === undefined;
  const fields = difference.fields.map((field) => field.field);
  return {
    id: `stream:${name}`,
    kind: 'stream',
    name,
    does: isNew ? 'create' : 'update',
    title: isNew
      ? `Create stream ${name} on ${streamSubjects(plan).join(', ') || 'no subject'}`
      : `Update ${name}: ${fields.join(', ')}`,
    refused: difference.fields.flatMap((field) => field.refused ?? []),
    loses: difference.fields.flatMap((field) => field.loses ?? []),
    irreversible: null,
    // An update replaces the whole configuration, so copy from the live stream each field that the plan does not set.
    request: {
      do: 'put-stream',
      isNew,
      config: isNew ? planned : { ...wire(there), ...planned, subjects: streamSubjects(plan) },
    },
    undo: isNew ? { do: 'delete-stream', stream: name } : { do: 'put-stream', isNew: false, config: wire(there) },
  };
}

/**
 * Returns the step for an intermediate update, which keeps only the subjects that are both in the plan and in the live
 * stream.
 */
function half(plan: PlannedStream, there: PlannedStream): ApplyStep {
  const next = new Set(streamSubjects(plan));
  const kept = streamSubjects(there).filter((subject) => next.has(subject));
  const subjects = kept.length > 0 ? kept : [`_jetlab.moving.${there.name}`];
  return {
    id: `stream:${there.name}:narrow`,
    kind: 'stream',
    name: there.name,
    does: 'update',
    title: `Remove subjects from ${there.name} that other streams need`,
    refused: [],
    loses: [],
    irreversible: null,
    request: { do: 'put-stream', isNew: false, config: { ...wire(there), subjects } },
    undo: { do: 'put-stream', isNew: false, config: wire(there) },
  };
}

function putConsumer(design: Design, live: LiveAssets, difference: Difference): ApplyStep | null {
  const isThis = (consumer: PlannedConsumer): boolean =>
    `${consumer.stream}/${consumerName(consumer)}` === difference.name;
  const plan = design.consumers.find(isThis);
  if (plan === undefined) return null;
  const there = live.consumers.find(isThis);
  const { stream } = plan;
  const name = consumerName(plan);
  const isNew = there === undefined;
  const before = there === undefined ? {} : consumerWire(there);
  const config: Config = { ...before, ...consumerWire(plan) };
  delete config['filter_subject'];
  delete config['filter_subjects'];
  const filters = consumerFilters(plan);
  const filtersNow = there === undefined ? [] : consumerFilters(there);
  if (filters.length === 1) config['filter_subject'] = filters[0];
  else if (filters.length > 1) config['filter_subjects'] = filters;
  else Object.assign(config, everyInsteadOfNone(filters, filtersNow));
  if (config['ack_policy'] === undefined) config['ack_policy'] = 'explicit';
  const fields = difference.fields.map((field) => field.field);
  const step: ApplyStep = {
    id: `consumer:${difference.name}`,
    kind: 'consumer',
    name: difference.name,
    does: isNew ? 'create' : 'update',
    title: isNew ? `Create consumer ${name} of ${stream}` : `Update consumer ${difference.name}: ${fields.join(', ')}`,
    refused: [
      ...(name === '' ? ['a consumer in a design needs a name'] : []),
      ...difference.fields.flatMap((field) => field.refused ?? []),
    ],
    loses: [],
    irreversible: null,
    request: { do: 'put-consumer', stream, config, isNew },
    undo: isNew
      ? { do: 'delete-consumer', stream, consumer: name }
      : {
          do: 'put-consumer',
          stream,
          config: { ...before, ...everyInsteadOfNone(filtersNow, filters) },
          isNew: false,
        },
  };
  return step;
}

function deleteStream(stream: string, live: LiveAssets): ApplyStep {
  const messages = live.messages[stream];
  return {
    id: `stream:${stream}`,
    kind: 'stream',
    name: stream,
    does: 'delete',
    title: `Delete stream ${stream}`,
    refused: [],
    loses:
      messages === 0
        ? []
        : [messages === undefined ? `all messages of ${stream}` : `${formatCountOf(messages, 'message')} of ${stream}`],
    irreversible: null,
    ...(messages !== 0 && {
      question: `The stream has ${messages ? formatCountOf(messages, 'message') : 'messages'}.`,
    }),
    request: { do: 'delete-stream', stream },
    undo: {
      do: 'restore-stream',
      config: wire(streamOf(live.streams, stream) ?? { name: stream }),
      consumers: live.consumers.filter((consumer) => consumer.stream === stream).map(consumerWire),
    },
  };
}

function deleteConsumer(name: string, live: LiveAssets): ApplyStep {
  const slash = name.indexOf('/');
  const [stream, consumer] = [name.slice(0, slash), name.slice(slash + 1)];
  const there = live.consumers.find((candidate) => candidate.stream === stream && consumerName(candidate) === consumer);
  return {
    id: `consumer:${name}`,
    kind: 'consumer',
    name,
    does: 'delete',
    title: `Delete consumer ${name}`,
    refused: [],
    loses: [`the position of ${consumer}`],
    irreversible: null,
    request: { do: 'delete-consumer', stream, consumer },
    undo: { do: 'put-consumer', stream, config: there === undefined ? {} : consumerWire(there), isNew: true },
  };
}

/**
 * The single step for all mappings and users. They are part of the servers' configuration, which is reloaded as a
 * whole.
 */
function accountStep(
  design: Design,
  live: LiveAssets,
  differences: readonly Difference[],
  remove: ReadonlySet<string>,
): ApplyStep | null {
  const of = differences.filter((difference) => difference.kind === 'mapping' || difference.kind === 'role');
  const gone = of.filter(
    (difference) => difference.state === 'live-only' && remove.has(`${difference.kind}:${difference.name}`),
  );
  const changed = of.filter((difference) => difference.state === 'plan-only' || difference.state === 'differs');
  if (gone.length + changed.length === 0) return null;
  const isKept = (kind: string, name: string): boolean =>
    of.some((difference) => difference.kind === kind && difference.name === name && difference.state === 'live-only') &&
    !remove.has(`${kind}:${name}`);
  const planned = firstAccountOnly(design);
  const mappings = [...planned.mappings, ...live.mappings.filter((mapping) => isKept('mapping', mapping.subject))];
  const roles = [...planned.roles, ...live.roles.filter((role) => isKept('role', role.name))];
  return {
    id: 'account',
    kind: 'account',
    name: 'mappings and users',
    does: 'reload',
    title: accountTitle(changed, gone),
    refused: [],
    loses: gone
      .filter((difference) => difference.kind === 'role')
      .map((difference) => `user ${difference.name}: the server disconnects its clients`),
    irreversible: null,
    request: { do: 'account', mappings, roles },
    undo: { do: 'account', mappings: [...live.mappings], roles: [...live.roles] },
  };
}

/**
 * Returns the title of the account step, such as "Set the mapping of orders.old, remove the user shop". For many
 * changes, the title gives only their number.
 */
function accountTitle(changed: readonly Difference[], gone: readonly Difference[]): string {
  const words = (verb: string, of: readonly Difference[]): string[] => {
    const mappings = of
      .filter((difference) => difference.kind === 'mapping')
      .map(({ name }) => `the mapping of ${name}`);
    const users = of.filter((difference) => difference.kind === 'role').map(({ name }) => `the user ${name}`);
    const reported = [
      ...(mappings.length > 2 ? [formatCountOf(mappings.length, 'mapping')] : mappings),
      ...(users.length > 2 ? [formatCountOf(users.length, 'user')] : users),
    ];
    return reported.length === 0 ? [] : [`${verb} ${reported.join(' and ')}`];
  };
  const title = [...words('set', changed), ...words('remove', gone)].join(', ');
  return `${title.charAt(0).toUpperCase()}${title.slice(1)}`;
}
