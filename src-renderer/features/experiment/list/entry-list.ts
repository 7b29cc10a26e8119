import type { ExperimentEntry, RunSummary } from '#broker/experiment/model/experiment.ts';

export interface EntryGroup {
  title: string;
  entries: ExperimentEntry[];
}

const TOPICS: Record<ExperimentEntry['topic'], string> = {
  nodes: 'Nodes fail',
  network: 'The network fails',
  storage: 'Storage fails',
  clients: 'Clients fail',
  logins: 'Logins change',
};

/**
 * Returns the experiments that contain all words of the filter, in groups: first the user's own, then Jetlab's by
 * topic.
 */
export function groupEntries(entries: readonly ExperimentEntry[], filter: string): EntryGroup[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const found = entries.filter((entry) => {
    const text = [entry.name, entry.file, entry.hypothesis, entry.explanation].join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const byName = found.toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
  return [
    { title: 'Your files', entries: byName.filter((entry) => entry.from === 'workspace') },
    ...Object.entries(TOPICS).map(([topic, title]) => ({
      title,
      entries: byName.filter((entry) => entry.from === 'catalogue' && entry.topic === topic),
    })),
  ].filter((group) => group.entries.length > 0);
}

/** The newest run of an experiment, found by the experiment's name. */
export function lastRunOf(entry: Pick<ExperimentEntry, 'name'>, runs: readonly RunSummary[]): RunSummary | null {
  return runs.find((run) => run.name === entry.name) ?? null;
}

/** Returns a file name that is not yet used in the workspace: `leader-kill.yaml`, then `leader-kill-2.yaml`. */
export function freeFileName(wanted: string, entries: readonly ExperimentEntry[]): string {
  const taken = new Set(entries.filter((entry) => entry.from === 'workspace').map((entry) => entry.file));
  const stem = wanted.replace(/(-\d+)?\.yaml$/, '');
  for (let n = 1; ; n += 1) {
    const name = n === 1 ? `${stem}.yaml` : `${stem}-${n}.yaml`;
    if (!taken.has(name)) return name;
  }
}
