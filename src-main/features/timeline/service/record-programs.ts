import { formatLength } from '#basics/text/elapsed.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { streamGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { Program, ProgramGap } from '#broker/observe/program/model/program.ts';
import type { Recorder } from './recorder.ts';
import { withStandstill } from './with-standstill.ts';

/** How long a program must stay connected to get its own row on the timeline, so that a short command gets none. */
const MIN_CONNECTED_MS = 2_000;

/**
 * Adds the user's programs to the timeline: a span for the time in which a program is connected and observed, and a
 * span for each of its gaps (periods in which its publishes got no ack).
 */
export class ProgramRecorder {
  readonly #recorder: Recorder;
  readonly #leaderOf: (group: string) => NodeName | null;
  readonly #programs = new Map<
    string,
    { since: number; run: number | null; gap: number | null; node: string | null }
  >();

  /** @param leaderOf returns the current leader of a Raft group, whose failure may be the cause of missing acks */
  constructor(recorder: Recorder, leaderOf: (group: string) => NodeName | null) {
    this.#recorder = recorder;
    this.#leaderOf = leaderOf;
  }

  seen({ name, nodes, gaps, language, notWatched, total, connectedAt }: Program): void {
    const isThere = nodes.length > 0 || gaps.at(-1)?.endedAt === null;
    if (!isThere || notWatched !== null) return this.#endOf(name);
    const known = this.#known(name);
    // After a reconnect, keep the program's previous node for a moment. A gap in its acks is reported a second late,
    // and must name the old node, whose failure may have caused the gap.
    if (nodes[0] !== undefined && (known.node === null || Date.now() - connectedAt > MIN_CONNECTED_MS))
      known.node = nodes[0];
    if (known.run !== null || Date.now() - known.since < MIN_CONNECTED_MS || total.published + total.taken === 0)
      return;
    known.run = this.#recorder.add({
      lane: 'publish',
      kind: 'program.run',
      at: known.since,
      open: true,
      title: `${name} connected`,
      text: `${name} is connected, and Jetlab watches its messages.`,
      facts: { program: name, language },
    }).id;
  }

  /** Records a period without acks that has begun, grown or ended, or whose description has changed. Returns its text. */
  gap({ name, streams }: Program, gap: ProgramGap, story: string): string {
    const [at, endedAt] = [Math.round(gap.startedAt), gap.endedAt === null ? null : Math.round(gap.endedAt)];
    const reported = {
      open: endedAt === null,
      endedAt,
      ...withStandstill(this.#recorder, at, { title: formatLength((endedAt ?? Date.now()) - at), text: story }),
    };
    const before = this.#recorder.findRecent(
      (event) => event.kind === 'program.gap' && event.at === at && event.facts['program'] === name,
    );
    if (before !== null) {
      this.#recorder.change(before.id, reported);
      return reported.text;
    }
    const known = this.#known(name);
    const group = streams[0] === undefined ? null : streamGroupId(streams[0]);
    const facts = { program: name, node: known.node, leader: group === null ? null : this.#leaderOf(group) };
    known.gap = this.#recorder.add({
      ...reported,
      lane: 'publish',
      kind: 'program.gap',
      at,
      severity: 'down',
      group,
      facts,
    }).id;
    return reported.text;
  }

  /** Ends the open spans, because the programs are no longer observed. */
  end(): void {
    for (const name of Array.from(this.#programs.keys())) this.#endOf(name);
  }

  #known(name: string) {
    const known = this.#programs.get(name) ?? { since: Date.now(), run: null, gap: null, node: null };
    this.#programs.set(name, known);
    return known;
  }

  #endOf(name: string): void {
    const { run = null, gap = null } = this.#programs.get(name) ?? {};
    this.#programs.delete(name);
    const end = { open: false, endedAt: Date.now() };
    if (run !== null)
      this.#recorder.change(run, { ...end, text: `Jetlab watched the messages of ${name} during this time.` });
    const open = gap === null ? null : this.#recorder.get(gap);
    if (open?.open)
      this.#recorder.change(open.id, { ...end, text: `${open.text} The watch ended before the gap did.` });
  }
}
