import type { SeenInput, SeenProgram } from '#broker/observe/flow/model/flows.ts';
import { emptyDesign, type Design, type PlannedService } from '#features/design/model/document.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import { withService } from '#features/design/model/edit/service-uses.ts';
import { withHandler } from '#features/design/model/flow/edit-handlers.ts';
import { writeMillis, writeShare } from '#features/design/model/flow/quantities.ts';
import { withSubjects } from '#features/design/model/wiring/make-offer.ts';
import type { Running } from './running.ts';
import { SeenUses } from './seen-uses.ts';
import { takeReads, takeUse } from './take-use.ts';

/** A shorter time in a program is that of its client and its link. */
const MIN_WORK_MS = 1;
/** One message at a time explains a throughput of up to this many, because the times vary. */
const ONE_AT_ONCE = 1.2;

/** The design of what runs: the programs with all that they do, and all streams and consumers of the servers. */
export function designOfPrograms(running: Running, name: string): Design {
  const { streams, consumers, mappings } = running;
  return withPrograms({ ...emptyDesign(name), streams, consumers, mappings }, running);
}

/** Adds the programs to a design that was made from the servers, with the times and shares that they have shown. */
export function withPrograms(found: Design, running: Running): Design {
  const seen = new SeenUses(found, running);
  let taken = found;
  for (const uses of Map.groupBy(seen.all, ({ program }) => program).values()) {
    const { reads = [], others = [] } = Object.groupBy(uses, ({ verb }) => (verb === 'reads' ? verb : 'others'));
    taken = others.reduce((design, use) => takeUse(design, use, seen), takeReads(taken, reads, seen));
  }
  const design = running.programs.reduce((next, program) => {
    const isNamed = seen.all.some(({ service }) => service === program.name);
    const before = next.services?.find(({ name }) => name === program.name) ?? { name: program.name };
    const service = withMeasures(before, program, seen);
    return isNamed && Object.keys(service).length === 1 ? next : withService(next, program.name, () => service);
  }, taken);
  // The rate of what only handlers send follows from their inputs.
  const [caused, own] = [true, false].map((hasInput) =>
    seen.all.flatMap(({ output, input, target }) => (output && (input !== null) === hasInput ? target : [])),
  );
  return withSubjects(design, caused?.filter((target) => !own?.includes(target)) ?? [], () => ({ rate: undefined }));
}

function withMeasures(service: PlannedService, program: SeenProgram, seen: SeenUses): PlannedService {
  const { instances, inputs, outputs } = program;
  const atOnce = inputs.reduce((sum, input) => sum + input.atOnce, 0) / instances;
  const measuresOf = ({ input, count, failed, aloneMs }: SeenInput) => {
    const asked = outputs.filter(({ verb, cause }) => verb === 'requests' && cause?.input === input);
    const ms =
      (aloneMs ?? 0) - asked.reduce((sum, { tookMs, cause }) => sum + (tookMs ?? 0) * (cause?.perInput ?? 0), 0);
    return {
      ...(ms >= MIN_WORK_MS && { work: writeMillis(Number(ms.toPrecision(2))) }),
      ...(failed > 0 && { fails: writeShare(failed / count) }),
    };
  };
  const sized = withPatch(service, {
    instances: instances > 1 ? instances : undefined,
    concurrency: atOnce > ONE_AT_ONCE ? Math.ceil(atOnce * ONE_AT_ONCE) : undefined,
  });
  return inputs
    .filter(({ count }) => count > 0)
    .reduce(
      (next, input) =>
        withHandler(next, seen.nameOf(input.input), ({ input: name, ...rest }) => ({
          input: name,
          ...measuresOf(input),
          ...rest,
        })),
      sized,
    );
}
