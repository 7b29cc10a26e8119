import {
  idOf,
  INTERRUPTED_SYNC,
  mergeDeclared,
  streamOf,
  type SyncPlan,
  type SyncResult,
  type SyncSource,
} from '#features/config/model/asset-change.ts';
import { compareWithLive } from '#features/design/model/compare/compare.ts';
import { Design, emptyDesign } from '#features/design/model/document.ts';
import { environmentOn, inEnvironment } from '#features/design/model/environment.ts';
import { whyDeletedSoon } from '#features/design/model/lint/consumer-rules.ts';
import { isQuickToParse, parseDesign, type ParsedDesign } from '#features/design/model/text/parse.ts';
import type { DesignReader } from '#features/design/service/design-reader.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { sync } from '../../contract/sync.ts';
import type { AppliedRecord } from '../../model/applied.ts';
import { formatRestore } from '../../model/apply/restore-text.ts';
import { unknownConfigFields, withLintRefusals } from '../../model/apply/sync-checks.ts';
import { changeOf, declaredBy, partWith, pathOfAsset, withDefaults } from '../../model/apply/sync.ts';
import type { ApplyReport } from '../../model/reports.ts';
import type { KeptRenames } from '../rename/kept-renames.ts';
import type { AppliedLog } from './applied-log.ts';
import type { Applier } from './applier.ts';

interface SyncParts {
  reader: DesignReader;
  applier: Applier;
  renames: KeptRenames;
}

/** The error codes with which a rollback deliberately leaves a change in effect. The sync can continue after them. */
const KEPT_ON_PURPOSE = new Set<unknown>(['design-stream-in-use', 'design-messages-gone']);

/** Serves the sync commands, which change a project's lab to match the project's design. */
export function serveSync(parts: SyncParts): Served<typeof sync> {
  const { applier } = parts;
  return serve(sync, {
    'design.planSync': (source) => plan(parts, source),
    'design.sync': (input, { actor }) =>
      applier.inTurn(async () => {
        const { design, live, followed, earlier, removed } = await goalOf(parts, input);
        const chosen = new Set(input.chosen);
        const goal = {
          design: partWith(design, chosen),
          remove: new Set(input.chosen.filter((id) => removed.has(id))),
        };
        const steps = await applier.stepsTo([goal], followed);
        const declared = Object.fromEntries(
          Object.entries(earlier).filter(([id]) => chosen.has(id) || goal.remove.has(streamOf(id))),
        );
        const about = { by: actor, title: `Set-up of ${input.file?.name ?? 'buckets'}`, declared };
        const before = applier.log?.now()[0]?.id;
        const report = await applier.apply(steps, live, about, {
          id: INTERRUPTED_SYNC,
          advice: '`jetlab up` makes what is missing.',
        });
        const id = applier.log?.now()[0]?.id;
        return resultOf(report, id === undefined || id === before ? undefined : applier.log?.read(id));
      }),
  });
}

async function goalOf({ reader, applier, renames }: SyncParts, source: SyncSource) {
  const { file, streams } = source;
  const undone = undoneSince(applier.log, source.undoneUntil);
  const earlier = mergeDeclared(source.earlier, undone.declared);
  const whole = file === null ? emptyDesign('buckets') : await reader.read({ text: file.text }, 'apply', file.name);
  const own = inEnvironment(whole, environmentOn(whole, null));
  const declared = declaredBy(own);
  const further = streams.filter(({ name }) => !(`stream:${name}` in declared));
  const live = await applier.live();
  const followed = renames.follow(withDefaults(own, earlier, live, source.maxAckPending), live);
  return {
    design: { ...followed.design, streams: [...followed.design.streams, ...further] },
    whole,
    live,
    /** The cluster's assets, without those that a subject rename in progress has added. */
    followed: followed.live,
    declared,
    earlier,
    undone,
    removed: new Set(Object.keys(earlier).filter((id) => !(id in declared))),
  };
}

/**
 * Finds the syncs that were wholly or partly undone after `since`. Returns what the design had declared before those
 * syncs, and the time of the last undo.
 */
function undoneSince(log: AppliedLog | null, since: number): SyncPlan['undone'] {
  const all = log?.now() ?? [];
  const undos = all
    .map(({ id, takenBackAt }) => ({ id, at: takenBackAt ?? all.find(({ takesBack }) => takesBack === id)?.at ?? 0 }))
    .filter(({ at }) => at > since);
  return {
    declared: mergeDeclared(...undos.map(({ id }) => log?.read(id).declared ?? {})),
    until: Math.max(since, ...undos.map(({ at }) => at)),
  };
}

async function plan(parts: SyncParts, source: SyncSource): Promise<SyncPlan> {
  const { whole, design, followed, declared, undone, removed } = await goalOf(parts, source);
  const differences = compareWithLive(design, followed);
  const steps = withLintRefusals(await parts.applier.stepsTo([{ design, remove: removed }], followed), design);
  const stepOf = new Map(steps.map((step) => [step.id, step]));
  const changes = differences.flatMap((difference) => {
    const { kind, state } = difference;
    const id = idOf(difference);
    // Do not list the consumers of a deleted stream: they have no steps, because they are deleted with the stream.
    const isDeleted = state === 'live-only' && removed.has(id) && (kind !== 'consumer' || stepOf.has(id));
    return state === 'plan-only' || state === 'differs' || isDeleted ? [changeOf(difference, stepOf.get(id))] : [];
  });
  const sections = Object.keys(whole).filter((key) => !/^[#$]/.test(key) && !Object.hasOwn(Design.shape, key));
  const unknown = [...sections.map((key) => [key]), ...unknownConfigFields(whole, followed)];
  const parsed = changes.length + unknown.length > 0 ? parsedIfQuick(source.file?.text) : null;
  const lineOf = (path: (string | number)[] | null) => (path && parsed?.locate(path).line) ?? null;
  // If the file has unknown top-level keys, add a warning to each deletion. A misspelt key, such as `consumer:`, makes
  // it look as if all items under it had been removed from the design.
  const doubt = sections.length === 0 ? null : `The file may still list it, under ${sections.join(' or ')}.`;
  return {
    changes: changes.map((change) => ({
      ...change,
      question: change.question ?? (change.does === 'delete' ? doubt : null),
      line: lineOf(pathOfAsset(whole, idOf(change))),
    })),
    remarks: [
      ...unknown.map((path) => ({
        line: lineOf(path),
        text: `Jetlab does not know the field ${path.at(-1)}. Check its spelling.`,
      })),
      ...design.consumers.flatMap((consumer) => {
        const text = whyDeletedSoon(
          consumer,
          design.streams.find(({ name }) => name === consumer.stream),
        );
        return text === null
          ? []
          : { line: lineOf(pathOfAsset(whole, `consumer:${consumer.stream}/${consumer.name}`)), text };
      }),
    ],
    declared,
    undone,
    silent: followed.silent.filter((name) => `stream:${name}` in declared || removed.has(`stream:${name}`)),
  };
}

/** Parses a design. Returns `null` if `text` is undefined, or so large that parsing it here would block the host. */
function parsedIfQuick(text: string | undefined): ParsedDesign | null {
  return text !== undefined && isQuickToParse(text) ? parseDesign(text) : null;
}

/** @param record `undefined` if the apply was not recorded */
function resultOf({ steps }: ApplyReport, record: AppliedRecord | undefined): SyncResult {
  const failures = steps.flatMap(({ id, kind, name, state, refused, error }) => {
    const reasons = [...refused, ...(state === 'failed' && error ? [error.message] : [])];
    return reasons.length === 0
      ? []
      : [{ id: kind === 'account' ? id : idOf({ kind, name }), reason: reasons.join('; ') }];
  });
  const left = steps.filter(({ state }) => state === 'undo-failed');
  const restores = steps.flatMap(({ name, does, loses }) => {
    const snapshot = record?.messages[name] ? record.snapshots[name] : undefined;
    // An apply can update a stream twice. Mention the snapshot only for the update that deleted messages.
    return does === 'update' && loses.length > 0 && snapshot !== undefined
      ? [`${name}: ${loses.join('; ')}. ${formatRestore(name, snapshot)}`]
      : [];
  });
  return { failures, isPartial: left.some(({ error }) => !KEPT_ON_PURPOSE.has(error?.code)), remarks: restores };
}
