import { subjectsCollide } from '#basics/subject/subject.ts';
import type { SeenInput, SeenOutput, SeenProgram } from '#broker/observe/flow/model/flows.ts';
import { consumerName, type Design } from '#features/design/model/document.ts';
import { consumerPath, readersOf } from '#features/design/model/system/consumer-readers.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { consumerNameFor } from '#features/design/model/wiring/new-items.ts';
import { nameSubjects, type NamedSubject } from './name-subjects.ts';
import type { Running } from './running.ts';
import type { Use } from './uses.ts';

/** A use that programs were seen to make, with its evidence. */
export interface SeenUse extends Use {
  program: SeenProgram;
  /** The inputs that it delivers, or the one that causes it. */
  inputs: SeenInput[];
  output: SeenOutput | null;
  /** Whether its consumer is a temporary one. */
  isTemporary: boolean;
}

/** What runs, under the names of a design. */
export class SeenUses {
  readonly running: Running;
  readonly all: SeenUse[];
  readonly #subjects: ReadonlyMap<string, NamedSubject>;

  constructor(design: Design, running: Running) {
    this.running = running;
    this.#subjects = nameSubjects(design, running.patterns);
    const readers = readersOf(design);
    const patterns = [...this.#subjects.keys()];

    this.all = running.programs.flatMap((program) => {
      const { name: service, consumers, inputs, outputs } = program;
      const use = (verb: Use['verb'], target: string, more: Partial<SeenUse>): SeenUse => ({
        service,
        verb,
        target,
        input: null,
        program,
        inputs: [],
        output: null,
        isTemporary: false,
        ...more,
      });
      // A temporary consumer is the designed one that the program does not read by its name.
      const temporaryNameIn = (stream: string): string => {
        const planned = design.consumers.find(
          (consumer) =>
            consumer.stream === stream &&
            readers.get(consumerPath(consumer)) === service &&
            consumers.every((seen) => seen.stream !== stream || seen.name !== consumerName(consumer)),
        );
        return planned ? consumerName(planned) : `${consumerNameFor(service)}-temporary`;
      };
      const reads = consumers.map(({ stream, name }) => {
        const delivered = inputs.filter((input) =>
          input.consumers.some((other) => other.stream === stream && other.name === name),
        );
        return use('reads', `${stream}/${name ?? temporaryNameIn(stream)}`, {
          inputs: delivered,
          isTemporary: name === null,
        });
      });
      const gets = inputs.flatMap((input) => {
        if (input.isBucket) return use('watches', input.input, { inputs: [input] });
        if (input.overCore === null) return [];
        // A subscription without messages is for the subjects that it would get.
        const meant = input.count > 0 ? [] : patterns.filter((pattern) => subjectsCollide(pattern, input.input));
        const designed = meant.filter((pattern) =>
          JSON.stringify(this.subject(pattern).planned.subscribers ?? []).includes(JSON.stringify(service)),
        );
        return (designed.length > 0 ? designed : meant.length > 0 ? meant : [input.input]).map((pattern) =>
          use('subscribes', this.nameOf(pattern), { inputs: [input] }),
        );
      });
      const sends = outputs.map((output) => {
        const cause = inputs.filter(({ input }) => input === output.cause?.input);
        return use(output.verb, this.nameOf(output.target), {
          output,
          inputs: cause,
          input: cause[0] ? this.nameOf(cause[0].input) : null,
        });
      });
      return [...reads, ...gets, ...sends];
    });
  }

  /** The name of a pattern in the design. That of a bucket stays as it is. */
  nameOf(pattern: string): string {
    return this.subject(pattern).planned.subject;
  }

  /** @param name a pattern, or its name */
  subject(name: string): NamedSubject {
    return this.#subjects.get(toPattern(name)) ?? { planned: { subject: name }, placeholders: [] };
  }
}
