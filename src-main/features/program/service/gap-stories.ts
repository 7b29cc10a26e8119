import { setTimeout as delay } from 'node:timers/promises';
import type { Program, ProgramGap, WatchedProgram } from '#broker/observe/program/model/program.ts';
import { DEFAULT_PATIENCE_MS, type Question } from '#broker/observe/verdict/model/evidence.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import type { ProgramRecorder } from '#features/timeline/service/record-programs.ts';
import { describeGap } from '../model/format-gap.ts';

/**
 * The delays between the checks of which messages are stored after a gap (a period without acks). The check is repeated
 * because the program may still be retrying its publishes.
 */
const READINGS_AFTER_MS = [1_000, 3_000, 5_000];
/**
 * The delays between further checks of the streams, which are made only while a message from the gap is still not
 * stored. A worker might not publish such a message again until its input is redelivered, by default after 30 s.
 */
const LATE_READINGS_AFTER_MS = [10_000, 15_000, 15_000];
/**
 * Messages sent up to this long before a period without acks count as affected by it, because they were still in
 * flight.
 */
const BEFORE_MS = 100;

/**
 * For each gap of a program (a period in which its publishes got no ack), finds out what happened to the affected
 * messages, and puts that on the timeline.
 */
export class GapStories {
  readonly #recorder: ProgramRecorder;
  readonly #verdictOf: (question: Question) => Promise<ProgramVerdict>;
  readonly #signal: AbortSignal;
  /** The reported gaps with their descriptions, by program name and start time. */
  readonly #reported = new Map<string, Map<number, { gap: ProgramGap; story: string }>>();

  constructor(
    recorder: ProgramRecorder,
    verdictOf: (question: Question) => Promise<ProgramVerdict>,
    signal: AbortSignal,
  ) {
    this.#recorder = recorder;
    this.#verdictOf = verdictOf;
    this.#signal = signal;
  }

  /**
   * Records a program's new or changed gaps on the timeline. Returns the program with `story`, the description of its
   * latest gap.
   */
  take(program: Program): WatchedProgram {
    const before = this.#reported.get(program.name);
    const all = program.gaps.map((gap) => {
      const known = before?.get(gap.startedAt);
      if (known?.gap.endedAt === gap.endedAt && known.gap.publishes === gap.publishes && gap.endedAt !== null)
        return known;
      const reported = { gap, story: this.#recorder.gap(program, gap, describeGap(program.name, gap, null)) };
      if (gap.endedAt !== null) this.#explain(program, reported, gap.endedAt).catch(() => undefined);
      return reported;
    });
    this.#reported.set(program.name, new Map(all.map((reported) => [reported.gap.startedAt, reported])));
    this.#recorder.seen(program);
    return { ...program, story: all.at(-1)?.story ?? null };
  }

  async #explain(program: Program, reported: { gap: ProgramGap; story: string }, to: number): Promise<void> {
    const { name } = program;
    const isPresent = () => !this.#signal.aborted && this.#reported.get(name)?.get(reported.gap.startedAt) === reported;
    const readAfter = async (ms: number) => {
      await delay(ms, null, { signal: this.#signal });
      if (!isPresent()) return null;
      const verdict = await this.#verdictOf({
        programs: [name],
        from: reported.gap.startedAt - BEFORE_MS,
        to,
        patienceMs: DEFAULT_PATIENCE_MS,
      });
      return isPresent() ? verdict : null;
    };
    let notStored = 0;
    const report = (verdict: ProgramVerdict) => {
      notStored = verdict.troubled.notStored;
      reported.story = this.#recorder.gap(program, reported.gap, describeGap(name, reported.gap, verdict));
    };
    for (const ms of READINGS_AFTER_MS) {
      const verdict = await readAfter(ms);
      if (verdict === null) return;
      report(verdict);
      if (verdict.open === 0 && verdict.unknown.length === 0) break;
    }
    for (const ms of LATE_READINGS_AFTER_MS) {
      const verdict = notStored === 0 ? null : await readAfter(ms);
      if (verdict === null) return;
      if (verdict.unread.length === 0 && verdict.troubled.notStored < notStored) report(verdict);
    }
  }
}
