import { isMemberStep, type ExperimentFile } from '#broker/experiment/model/experiment-file.ts';
import type { ExperimentEntry, LabNeed } from '#broker/experiment/model/experiment.ts';
import { recordingError } from '#features/recording/model/errors.ts';
import { YamlStore, type StoreEntry } from '#platform/workspace/files/yaml/yaml-store.ts';
import { parseExperiment } from './file/parse-experiment.ts';

/** Stores the experiment files, both the built-in ones of the catalogue and the user's own in the workspace. */
export class ExperimentFiles extends YamlStore<ExperimentFile, 'catalogue'> {
  constructor(dirs: Record<ExperimentEntry['from'], string>) {
    const unknown = (name: string) => recordingError('experiment-unknown', { what: `experiment ${name}` });
    super({ shipped: 'catalogue', dirs, parse: parseExperiment, unknown });
  }

  entries(): ExperimentEntry[] {
    return this.list().map(entryOf);
  }
}

/**
 * Whether the experiment has a fault that wipes, rolls back or damages a node's storage. Such a fault also affects
 * streams other than the experiment's own.
 */
export function isDestructive(file: ExperimentFile): boolean {
  return file.steps.some(
    (step) =>
      step.do === 'inject' &&
      (step.fault.kind === 'storage.wipe' ||
        step.fault.kind === 'storage.roll-back' ||
        step.fault.kind === 'storage.damage'),
  );
}

/** Returns the shape and the features that the lab must have for this experiment. */
export function needsOf({ lab, steps }: ExperimentFile): LabNeed[] {
  const changes = steps.flatMap((step) => (step.do === 'change' ? step.login.kind : []));
  return [
    ...(lab === undefined ? [] : [lab]),
    ...(changes.includes('login.password') ? (['passwords'] as const) : []),
    ...(changes.includes('login.certificate') ? (['tls'] as const) : []),
  ];
}

function entryOf({ name, from, file, problems, path }: StoreEntry<ExperimentFile, 'catalogue'>): ExperimentEntry {
  return {
    file: name,
    from,
    ...(path && { path }),
    name: file?.name ?? name,
    hypothesis: file?.hypothesis ?? '',
    explanation: file?.explanation ?? '',
    expected: file?.expect.verdict ?? null,
    topic: topicOf(file),
    needs: file === null ? [] : needsOf(file),
    destructive: file !== null && isDestructive(file),
    problems,
  };
}

function topicOf(file: ExperimentFile | null): ExperimentEntry['topic'] {
  const kinds = (file?.steps ?? []).flatMap((step) => (step.do === 'inject' ? step.fault.kind : []));
  if (file?.steps.some((step) => step.do === 'change')) return 'logins';
  if (file?.steps.some(isMemberStep)) return 'nodes';
  if (kinds.some((kind) => kind.startsWith('storage.'))) return 'storage';
  if (kinds.some((kind) => kind.startsWith('link.') || kind.startsWith('split'))) return 'network';
  return kinds.every((kind) => kind.startsWith('program.')) ? 'clients' : 'nodes';
}
