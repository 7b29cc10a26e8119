import { isSubset } from '#basics/subject/subject.ts';
import type { Design, PlannedHandler, PlannedService, PlannedSubject } from '../document.ts';
import { replaceItems, type EditStep } from '../edit/change.ts';
import { toPattern } from '../tokens.ts';
import { handlersOf, targetOf, VERBS, type PlannedOutput, type Verb } from './handlers.ts';
import { shareOf, writeShare } from './quantities.ts';

/** Changes the handler of one input, and creates it if needed. A handler that says nothing any more is removed. */
export function withHandler(
  service: PlannedService,
  input: string,
  change: (handler: PlannedHandler) => PlannedHandler,
): PlannedService {
  const { handles = [] } = service;
  const at = handles.findIndex((handler) => handler.input === input);
  const next = tidied(change(handles[at] ?? { input }));
  const kept = Object.keys(next).length > 1 ? [next] : [];
  return withHandlers(service, at < 0 ? [...handles, ...kept] : handles.toSpliced(at, 1, ...kept));
}

/** Adds an output to a handler, or replaces the one with that target. */
export function withOutput(handler: PlannedHandler, verb: Verb, target: string, perInput = 1): PlannedHandler {
  const amount = perInput < 1 ? { share: writeShare(perInput) } : { count: Number(perInput.toPrecision(3)) };
  const output = perInput === 1 ? target : { [verb === 'puts' ? 'bucket' : 'subject']: target, ...amount };
  const outputs: PlannedOutput[] = handler[verb] ?? [];
  const at = outputs.findIndex((other) => isFor(other, target));
  return { ...handler, [verb]: at < 0 ? [...outputs, output] : outputs.with(at, output as PlannedOutput) };
}

/** Returns the steps that replace planned subjects by index, each with none or several, and let the handlers follow. */
export function replaceSubjects(
  design: Design,
  replacements: ReadonlyMap<number, readonly PlannedSubject[]>,
): EditStep[] {
  const names = [...replacements].map(
    ([at, next]) => [design.subjects[at]?.subject ?? '', next.map(({ subject }) => subject)] as const,
  );
  return [...replaceItems('subjects', replacements), ...followSubjects(design, new Map(names))];
}

/**
 * Returns the step that lets the handlers follow their subjects.
 *
 * @param names the new names of some planned subjects: none if one is removed, several if it is split
 */
export function followSubjects(design: Design, names: ReadonlyMap<string, readonly string[]>): EditStep[] {
  const handlers = handlersOf(design);
  if (handlers.length === 0 && !design.services?.some(({ per_instance: own }) => own)) return [];
  const all = design.subjects.flatMap(({ subject }) => names.get(subject) ?? subject);
  const byPattern = new Map([...names].map(([name, next]) => [toPattern(name), next]));
  const services = (design.services ?? []).map((service) => {
    const own = handlers.filter((handler) => handler.service === service.name);
    const handles = (service.handles ?? []).flatMap((planned, at) => {
      const next = withOutputs(planned, (output, verb) => {
        const targets = verb === 'puts' ? undefined : byPattern.get(toPattern(targetOf(output)));
        return targets?.map((target) => retargeted(output, target, targets.length)) ?? [output];
      });
      const { kind, subjects = [] } = own[at] ?? {};
      const inputs = subjects.flatMap((subject) => names.get(subject) ?? subject);
      const isWildcard = /[*>]/.test(planned.input) && inputs.length > 0;
      const stays =
        kind !== 'subjects' ||
        !subjects.some((subject) => names.has(subject)) ||
        (isWildcard && inputs.every((input) => isSubset(toPattern(input), toPattern(planned.input))));
      return stays ? [next] : [...new Set(inputs)].map((input) => ({ ...next, input }));
    });
    return withHandlers(withOwnTokens(service, names, all), handles);
  });
  return JSON.stringify(services) === JSON.stringify(design.services) ? [] : [{ field: 'services', value: services }];
}

/** Lets no handler of a service take these subjects any more. A wildcard is replaced with the subjects that remain. */
export function withoutInputs(design: Design, service: string, gone: readonly string[]): Design {
  const own = handlersOf(design).filter((handler) => handler.service === service);
  if (!own.some(({ kind, subjects }) => kind === 'subjects' && subjects.some((subject) => gone.includes(subject))))
    return design;
  const services = design.services?.map((entry) => {
    if (entry.name !== service) return entry;
    const handles = (entry.handles ?? []).flatMap((planned, at) => {
      const { kind, subjects = [] } = own[at] ?? {};
      const rest = subjects.filter((subject) => !gone.includes(subject));
      return kind !== 'subjects' || rest.length === subjects.length
        ? [planned]
        : rest.map((input) => ({ ...planned, input }));
    });
    return withHandlers(entry, handles);
  });
  return { ...design, services: services ?? [] };
}

/** Removes an output from all handlers of a service, or from that of one input. */
export function withoutOutputs(service: PlannedService, target: string, input?: string): PlannedService {
  const handles = (service.handles ?? []).map((handler) =>
    (input ?? handler.input) === handler.input
      ? withOutputs(handler, (output) => (isFor(output, target) ? [] : [output]))
      : handler,
  );
  return withHandlers(service, handles);
}

/** Renames the consumers and buckets that the handlers of a service name. `null` removes what names one. */
export function withFollowedUses(service: PlannedService, follow: (use: string) => string | null): PlannedService {
  const handles = (service.handles ?? []).flatMap((handler) => {
    const input = follow(handler.input);
    const next = withOutputs(handler, (output, verb) => {
      const target = verb === 'puts' ? follow(targetOf(output)) : targetOf(output);
      return target === null ? [] : [retargeted(output, target, 1)];
    });
    return input === null ? [] : [{ ...next, input }];
  });
  const next = withHandlers(
    withOwn(service, (use) => follow(use) ?? []),
    handles,
  );
  return JSON.stringify(next) === JSON.stringify(service) ? service : next;
}

/** Lets `per_instance` follow a placeholder that the subjects no longer have: to the one in its place, or away. */
function withOwnTokens(
  service: PlannedService,
  names: ReadonlyMap<string, readonly string[]>,
  all: readonly string[],
): PlannedService {
  const has = (token: string) => (subject: string) => subject.split('.').includes(token);
  return withOwn(service, (token) => {
    const [from, [to = ''] = []] = [...names].find(([name]) => has(token)(name)) ?? [];
    if (from === undefined || all.some(has(token))) return token;
    const renamed = to.split('.')[from.split('.').indexOf(token)];
    return renamed?.startsWith('{') ? renamed : [];
  });
}

function withOwn(service: PlannedService, follow: (entry: string) => string | []): PlannedService {
  const { per_instance: before, ...rest } = service;
  const own = before?.flatMap(follow) ?? [];
  return own.length > 0 ? { ...service, per_instance: own } : (rest as PlannedService);
}

function withHandlers(service: PlannedService, handles: PlannedHandler[]): PlannedService {
  const { handles: _before, ...rest } = service;
  return handles.length > 0 ? { ...service, handles } : (rest as PlannedService);
}

function withOutputs(
  handler: PlannedHandler,
  change: (output: PlannedOutput, verb: Verb) => PlannedOutput[],
): PlannedHandler {
  const lists = VERBS.map((verb) => [verb, handler[verb]?.flatMap((output) => change(output, verb))]);
  return tidied({ ...handler, ...Object.fromEntries(lists) });
}

/** An output with another target. If its subject is split into `parts`, these share its messages. */
function retargeted(output: PlannedOutput, target: string, parts: number): PlannedOutput {
  if (typeof output === 'string') return parts === 1 ? target : { subject: target, share: writeShare(1 / parts) };
  const share = parts === 1 ? {} : { share: writeShare(shareOf(output.share ?? 1) / parts) };
  return { ...output, ['bucket' in output ? 'bucket' : 'subject']: target, ...share };
}

function isFor(output: PlannedOutput, target: string): boolean {
  return toPattern(targetOf(output)) === toPattern(target);
}

function tidied(handler: PlannedHandler): PlannedHandler {
  const isEmpty = (value: unknown): boolean => value === undefined || (Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(handler).filter(([, value]) => !isEmpty(value))) as PlannedHandler;
}
