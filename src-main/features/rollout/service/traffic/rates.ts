import { statSync } from 'node:fs';
import { forEachInTurns } from '#basics/node/wait/turns.ts';
import { PatternIndex } from '#basics/subject/pattern-index.ts';
import type { DesignTraffic } from '#features/design/model/design.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { DesignFiles } from '#features/design/service/design-files.ts';
import type { DesignReader } from '#features/design/service/design-reader.ts';
import type { Target, TargetSession } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { isInternal, Sampler } from './sampler.ts';

const EVERY_MS = 1_000;
/** The number of seconds over which each rate is computed: one interval of the sampler. */
const SECONDS = 5;
const UNPLANNED_SHOWN = 30;

const OFF: DesignTraffic = { at: 'off', sampled: 1, perSecond: 0, rates: [], unplanned: [] };

/** The messages on each subject since the last count, and the share of the traffic that they are. */
interface Counter {
  take(): Promise<{ subjects: Map<string, number>; share: number }>;
  close(): void;
}

interface Second {
  planned: Map<string, number>;
  unplanned: Map<string, number>;
  messages: number;
  share: number;
}

/**
 * In the lab, the links count what applications publish. The sampler is the last choice, because it subscribes: a
 * request that nobody answers then times out instead of failing with "no responders".
 */
async function openCounter(run: TargetSession): Promise<Counter> {
  const counts = await run.countPublishes?.();
  let subjects = new Map<string, number>();
  const add = (subject: string, messages = 1) => void subjects.set(subject, (subjects.get(subject) ?? 0) + messages);
  const taken = (share: number) => {
    const before = subjects;
    subjects = new Map();
    return { subjects: before, share };
  };
  if (!counts) {
    const sampler = new Sampler({ connection: run.account.pick('the traffic'), take: ({ subject }) => add(subject) });
    let before = { at: performance.now(), listenedMs: 0 };
    return {
      async take() {
        const { at, listenedMs } = before;
        before = { at: performance.now(), listenedMs: sampler.listenedMs };
        return taken(Math.min(1, Math.ceil(before.listenedMs - listenedMs + 1) / (before.at - at)));
      },
      close: () => sampler.close(),
    };
  }
  return {
    async take() {
      let all = 0;
      for (const { subject, messages } of await counts.take()) {
        if (isInternal(subject)) continue;
        all += messages;
        add(subject, messages);
      }
      // The links count the subjects beyond their limit under the empty name.
      const unnamed = subjects.get('') ?? 0;
      subjects.delete('');
      return taken(all === 0 ? 1 : 1 - unnamed / all);
    },
    // An error means that the lab has stopped.
    close: () => void counts.end().catch(() => undefined),
  };
}

/** Measures the rates of a design's subjects. It does so only while a window watches the result. */
export function trafficOf(target: Target, reader: DesignReader, id: string): Cell<DesignTraffic> {
  let timer: NodeJS.Timeout | null = null;
  let sample: Promise<Counter> | null = null;
  let sampledRun: unknown = null;
  const patterns = patternsOf(reader, id);
  const windows: Second[] = [];

  const closeSample = (): void => {
    sample?.then((open) => open.close()).catch(() => undefined);
    sample = null;
  };

  const poll = async (): Promise<void> => {
    const run = target.runOrNull;
    if (run !== sampledRun) {
      closeSample();
      sampledRun = run;
    }
    if (run === null) {
      windows.length = 0;
      cell.set(OFF);
      return;
    }
    try {
      sample ??= openCounter(run);
      const sampled = sample;
      const { subjects, share } = await (await sampled).take();
      const index = subjects.size === 0 ? new PatternIndex<string>() : await patterns();
      // Stop if this sample has been ended or replaced in the meantime.
      if (sample !== sampled) return;
      const planned = new Map<string, number>();
      const unplanned = new Map<string, number>();
      let messages = 0;
      for (const [subject, count] of subjects) {
        messages += count;
        const found = index.colliding(subject);
        if (found.size === 0) unplanned.set(subject, count);
        for (const item of found) planned.set(item, (planned.get(item) ?? 0) + count);
      }
      windows.push({ planned, unplanned, messages, share });
      if (windows.length > SECONDS) windows.shift();
      cell.set(sumOf(windows));
    } catch {
      // No node is connected now, so report that there are no rates.
      closeSample();
      cell.set(OFF);
    }
  };

  const cell: Cell<DesignTraffic> = new Cell(OFF, {
    onWatched: (isWatched) => {
      if (timer !== null) clearInterval(timer);
      timer = null;
      if (isWatched) {
        void poll();
        timer = setInterval(() => void poll(), EVERY_MS);
        return;
      }
      closeSample();
      sampledRun = null;
      windows.length = 0;
    },
  });
  return cell;
}

/** Returns a getter for the index of a design's subjects. It reads the design again when the file has changed. */
function patternsOf(reader: DesignReader, id: string): () => Promise<PatternIndex<string>> {
  let known: { changedAt: number; index: Promise<PatternIndex<string>> } | null = null;
  const read = async (text: string, before?: Promise<PatternIndex<string>>): Promise<PatternIndex<string>> => {
    const { design } = await reader.parse(text);
    // While the text has errors, the last valid design stays in use.
    if (design === null && before !== undefined) return before;
    const index = new PatternIndex<string>();
    await forEachInTurns(design?.subjects ?? [], ({ subject }) => index.add(toPattern(subject), subject));
    return index;
  };
  return () => {
    const changedAt = changeOf(reader.files, id);
    if (known?.changedAt !== changedAt) known = { changedAt, index: read(reader.files.read(id).text, known?.index) };
    return known.index;
  };
}

function sumOf(windows: readonly Second[]): DesignTraffic {
  const share = windows.reduce((sum, window) => sum + window.share, 0) / windows.length;
  const seconds = Math.max(1, share * windows.length * EVERY_MS) / 1_000;
  const messages = windows.reduce((sum, window) => sum + window.messages, 0);
  const rates = (key: 'planned' | 'unplanned'): { subject: string; perSecond: number }[] => {
    const sums = new Map<string, number>();
    for (const window of windows)
      for (const [subject, count] of window[key]) sums.set(subject, (sums.get(subject) ?? 0) + count);
    return [...sums].map(([subject, count]) => ({
      subject,
      perSecond: Math.round((count / seconds) * 10) / 10,
    }));
  };
  return {
    at: 'on',
    sampled: share,
    perSecond: Math.round(messages / seconds),
    rates: rates('planned'),
    unplanned: rates('unplanned')
      .toSorted((a, b) => b.perSecond - a.perSecond)
      .slice(0, UNPLANNED_SHOWN),
  };
}

function changeOf(files: DesignFiles, id: string): number {
  return statSync(files.pathOf(id), { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
