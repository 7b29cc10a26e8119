import type { Design } from '../document.ts';
import { addSubjects } from '../edit/items.ts';
import { handlersOf, type Handler } from '../flow/handlers.ts';
import { ratesOf } from '../flow/rates.ts';
import { consumerPath } from '../system/consumer-readers.ts';
import { checkPlannedSubject } from '../tokens.ts';
import type { Fix, RuleResult } from './violation.ts';

/** Checks what services say under `handles` and `per_instance`. */
export function checkHandlers(design: Design): RuleResult[] {
  const handlers = handlersOf(design);
  return [
    ...handlers.flatMap(checkNames),
    ...checkPerInstance(design),
    ...(handlers.length === 0 ? [] : checkLoops(design)),
  ];
}

function checkNames({ service, input, kind, subjects, unknown }: Handler): RuleResult[] {
  const report = (text: string, fixes: Fix[] = []): RuleResult => ({
    rule: 'unknown-in-handler',
    target: { is: 'service', service },
    text,
    fixes,
  });
  const ofInput =
    kind === null
      ? report(
          `${service} handles ${input}, but the design has no such subject or bucket, and ${service} reads no such consumer.`,
          /^(?:KV|OBJ)_|\//.test(input) ? [] : addSubject(input),
        )
      : kind === 'subjects' && subjects.length === 0
        ? report(`${service} has another handler for all of ${input}.`)
        : [];
  const ofOutputs = unknown.map(({ verb, target }) =>
    verb === 'puts'
      ? report(`${service} puts into ${target}, but the design has no such bucket. Write it as KV_name or OBJ_name.`)
      : report(`${service} ${verb} ${target}, but the design has no such subject.`, addSubject(target)),
  );
  return [ofInput, ofOutputs].flat();
}

function addSubject(subject: string): Fix[] {
  if (checkPlannedSubject(subject).length > 0) return [];
  return [{ title: `Add ${subject}`, safe: false, change: (design) => addSubjects(design, [{ subject }]) }];
}

function checkPerInstance({ services = [], subjects, consumers }: Design): RuleResult[] {
  const exists = (entry: string): boolean =>
    entry.startsWith('{')
      ? subjects.some(({ subject }) => subject.split('.').includes(entry))
      : consumers.some((consumer) => consumerPath(consumer) === entry);
  return services.flatMap(({ name: service, per_instance: own = [] }) =>
    own
      .filter((entry) => !exists(entry))
      .map((entry): RuleResult => ({
        rule: 'unknown-use',
        target: { is: 'service', service },
        text: `Each instance of ${service} has its own ${entry}, but the design has no such consumer or placeholder. Write it as STREAM/consumer or {name}.`,
      })),
  );
}

function checkLoops(design: Design): RuleResult[] {
  return ratesOf(design).loops.flatMap(({ through, services }): RuleResult[] => {
    const [service] = services;
    // A server maps a message only once, so mappings alone form no loop.
    if (service === undefined) return [];
    const text = `${[...through, through[0]].join(' → ')}: this loop through ${services.join(' and ')} feeds itself without end.`;
    return [{ rule: 'endless-loop', target: { is: 'service', service }, text }];
  });
}
