import type { Design, PlannedService } from '#features/design/model/document.ts';
import { inputElement, type System } from '#features/design/model/system/system.ts';
import type { AddNote } from './plan-assets.ts';
import { instancesOf } from './plan-instances.ts';
import type { PlanHandler, PlanLine, PlanOutput, PlanStandIn, Publication } from './plan.ts';
import { DEFAULT_KNOBS, MAX_INSTANCES, type Knobs } from './status.ts';

/** Plans what the stand-in of each service does with its inputs. */
export function planStandIns(
  design: Design,
  { services, handlers, mappings }: System,
  { publications, lines }: { publications: readonly Publication[]; lines: readonly PlanLine[] },
  note: AddNote,
): PlanStandIn[] {
  const read = new Set<string>(
    lines.flatMap(({ readers, subjects, through }) =>
      readers.length === 0 ? [] : [...subjects, ...(through.kind === 'bucket' ? [through.stream] : [])],
    ),
  );
  for (const { from, to } of mappings) if (read.has(to.name)) read.add(from.name);
  const handlersOf = Map.groupBy(handlers, ({ service }) => service);

  return services.map(({ name, instances }) => {
    const declared = design.services?.find((service) => service.name === name) ?? { name };
    if (instances > MAX_INSTANCES)
      note(`service ${name}`, `${name} plays with ${MAX_INSTANCES} of its ${instances} instances.`);
    for (const token of declared.per_instance?.filter((entry) => entry.startsWith('{')) ?? [])
      note(`service ${name}`, `Play sends only the values of ${token} that the instances of ${name} have.`);
    const planned = (handlersOf.get(name) ?? []).map((handler): PlanHandler => {
      const { input, kind, subjects, workMs, failShare } = handler;
      const outputs = (areRequests: boolean): PlanOutput[] =>
        handler.outputs.flatMap(({ verb, target, perInput }) => {
          const element = `${verb === 'puts' ? 'stream' : 'subject'} ${target}`;
          const publication = publications.find((other) => other.service === name && other.element === element);
          return publication && (verb === 'requests') === areRequests
            ? { publication, perInput, isRead: read.has(target) }
            : [];
        });
      return {
        element: inputElement(handler),
        input,
        kind,
        subjects,
        workMs,
        failShare,
        requests: outputs(true),
        results: outputs(false),
      };
    });
    return { name, instances: instancesOf(declared), concurrency: declared.concurrency ?? 1, handlers: planned };
  });
}

/** The knobs of a stand-in: what the user has set, and else what the design says. Of several handlers, the slowest counts. */
export function knobsOf(planned: PlanStandIn | undefined, set: Partial<Knobs>): Knobs {
  const { instances = 1, concurrency = 1, handlers = [] } = planned ?? {};
  return {
    ...DEFAULT_KNOBS,
    instances,
    concurrency,
    handleMs: highestOf(handlers, 'workMs'),
    failShare: highestOf(handlers, 'failShare'),
    ...set,
  };
}

/** The longest work time, or the highest share of failures, among the handlers of a service. */
export function highestOf(
  handlers: readonly Pick<PlanHandler, 'workMs' | 'failShare'>[],
  figure: 'workMs' | 'failShare',
): number {
  return handlers.reduce((highest, handler) => Math.max(highest, handler[figure]), 0);
}

/** A knob sets the highest value of a service's handlers. The others keep their proportion. */
export function scaledBy(knob: number, own: number, highest: number): number {
  return highest === 0 ? knob : (knob * own) / highest;
}

/** Forgets the knobs whose values an edit of the design has changed, so that the edit takes effect. */
export function withoutEditedKnobs(
  set: Partial<Knobs>,
  before: PlannedService | undefined,
  next: PlannedService | undefined,
): Partial<Knobs> {
  const valuesOf = (planned: PlannedService | undefined): Record<string, unknown> => {
    const all = (field: 'work' | 'fails') => String(planned?.handles?.flatMap((handler) => handler[field] ?? []) ?? []);
    return {
      instances: planned?.instances,
      concurrency: planned?.concurrency,
      handleMs: all('work'),
      failShare: all('fails'),
    };
  };
  const [was, is] = [valuesOf(before), valuesOf(next)];
  return Object.fromEntries(Object.entries(set).filter(([knob]) => was[knob] === is[knob]));
}
