import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import type { Host } from '#features/contracts.ts';
import type { Facts } from '../../../model/lesson/facts.ts';
import { SampleName } from '../../../model/lesson/samples.ts';

/**
 * Jetlab judges the fate of a message only once the message is this old. The sample programs wait 2 s for an ack, so
 * any retry has been sent by then.
 */
const TIMEOUT_MS = 4_000;

/** The sample programs of a lesson, and what has happened to their messages. */
export class SampleFacts {
  readonly close: () => void;
  #programs: readonly WatchedProgram[] = [];
  readonly #verdicts = new Map<string, ProgramVerdict>();
  /** The acks of earlier lessons, by program. The lab counts on when a program of the same name starts again. */
  #ackedBefore: Map<string, number> | null = null;
  #since: number | null = null;
  #isAsking = false;

  constructor(host: Host) {
    this.close = host.watch('program.list', null, (all) => {
      this.#since ??= Date.now();
      const before = (this.#ackedBefore ??= new Map(all.map(({ name, total }) => [name, total.acked])));
      // A program that the lab has forgotten counts from 0 again.
      for (const name of before.keys()) if (all.every((program) => program.name !== name)) before.delete(name);
      this.#programs = all
        .filter(({ name }) => SampleName.safeParse(name).success)
        .map(({ total, ...program }) => ({
          ...program,
          total: { ...total, acked: total.acked - (before.get(program.name) ?? 0) },
        }));
      if (!this.#isAsking) void this.#ask(host, this.#since);
    });
  }

  get now(): Pick<Facts, 'programs' | 'verdicts'> {
    return { programs: this.#programs, verdicts: this.#verdicts };
  }

  async #ask(host: Host, from: number): Promise<void> {
    this.#isAsking = true;
    for (const { name, nodes } of this.#programs) {
      // Do not judge a stopped program again, because its stream may have been deleted. It keeps its last verdict.
      if (nodes.length === 0) continue;
      const question = { programs: [name], from, to: Date.now() - TIMEOUT_MS, patienceMs: TIMEOUT_MS };
      const verdict = await host.call('program.verdict', question).catch(() => null);
      if (verdict === null) this.#verdicts.delete(name);
      else this.#verdicts.set(name, verdict);
    }
    setTimeout(() => (this.#isAsking = false), this.#programs.length === 0 ? 0 : 500).unref();
  }
}
