import { subjectMatches } from '#basics/subject/subject.ts';
import type { Span } from '#broker/observe/trace/model/trace.ts';
import type { Emphasis } from '#features/design/model/system/draw.ts';
import type { ElementId, Route, System } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { Running } from '#features/rollout/model/programs/running.ts';

/** The routes and boxes that the spans of a trace lie on. */
export function wayOfTrace(spans: readonly Span[], { routes }: System, { programs }: Running): Emphasis {
  const counted = spans.filter(({ isCounted, program }) => isCounted && program !== null);
  // The log tells connections without a name apart by a number.
  const serviceOf = ({ program }: Span): string | undefined =>
    programs.find(({ callers }) =>
      callers.some(
        (caller) => program === caller || (caller.startsWith('unnamed ') && program?.startsWith(`${caller} `)),
      ),
    )?.name;
  const has = (kind: Span['kind'], service: Route['reader'], { subject, storedAs }: Route): boolean =>
    counted.some(
      (span) =>
        span.kind === kind &&
        serviceOf(span) === service?.name &&
        [subject.name, storedAs].some((name) => subjectMatches(span.subject, toPattern(name))),
    );
  const passed = routes.filter((route) => {
    const [isSent, isGot] = [has('send', route.publisher, route), has('input', route.reader, route)];
    return route.reader === null ? isSent : isGot && (isSent || route.publisher === null);
  });
  const elements: ElementId[] = [
    ...passed.flatMap((route) => route.elements),
    ...counted.flatMap((span): ElementId[] => [`service ${serviceOf(span)}`, `stream ${span.stream}`]),
  ];
  return {
    routes: new Map(passed.map((route) => [route, 'lit'])),
    elements: new Map(elements.map((element) => [element, 'lit'])),
  };
}
