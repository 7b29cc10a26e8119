import { isTerminatedByDeletion, type Advisory } from '#broker/cluster/raft/model/advisory.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { describeAdvisory } from './format-advisory.ts';
import type { Recorder } from './recorder.ts';

interface Burst {
  id: number;
  title: string;
  count: number;
  firstAt: number;
  lastAt: number;
  isRecorded: boolean;
}

/** A repeat of an advisory belongs to the same burst if it comes within this time after the previous one. */
const QUIET_MS = 2_000;
/** A burst of equal advisories is counted in one timeline event for at most this long. */
const LONGEST_MS = 30_000;
const NOTIFY_MS = 1_000;

/** Records advisories. If the same one repeats, there is only one event, with a count. */
export class AdvisoryBursts {
  readonly #recorder: Recorder;
  readonly #bursts = new Map<string, Burst>();
  #timer: NodeJS.Timeout | null = null;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  record(advisory: Advisory): void {
    const { kind, group, node, facts } = advisory;
    const key = [kind, group, node, facts['subject'], isTerminatedByDeletion(facts)].join(' ');
    const burst = this.#bursts.get(key);
    if (burst && advisory.at - burst.lastAt <= QUIET_MS && advisory.at - burst.firstAt <= LONGEST_MS) {
      burst.count++;
      burst.lastAt = advisory.at;
      burst.isRecorded = false;
      this.#timer ??= setTimeout(() => this.flush(), NOTIFY_MS);
      return;
    }
    const { title, text, severity } = describeAdvisory(advisory);
    const event = this.#recorder.add({
      lane: 'advisories',
      kind: 'advisory',
      at: advisory.at,
      title,
      text,
      severity,
      node,
      group,
      facts: { advisory: kind, ...facts },
    });
    this.#bursts.set(key, {
      id: event.id,
      title,
      count: 1,
      firstAt: advisory.at,
      lastAt: advisory.at,
      isRecorded: true,
    });
    this.#forgetOld(advisory.at);
  }

  /** Writes the current count of each burst that has grown into its timeline event. */
  flush(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    for (const burst of this.#bursts.values()) {
      if (burst.isRecorded) continue;
      burst.isRecorded = true;
      const facts: TimelineEvent['facts'] = { ...this.#recorder.get(burst.id)?.facts, count: burst.count };
      // A server can announce one update several times.
      const times = `${facts['advisory'] === 'stream-updated' ? 'announced ' : ''}${burst.count} times`;
      this.#recorder.change(burst.id, { title: `${burst.title}, ${times}`, endedAt: burst.lastAt, facts });
    }
  }

  #forgetOld(now: number): void {
    for (const [key, burst] of this.#bursts) {
      if (burst.isRecorded && now - burst.lastAt > QUIET_MS) this.#bursts.delete(key);
    }
  }
}
