import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { JetlabError } from '#domain/errors.ts';
import type { ExperimentFile } from '#domain/experiment/experiment-file.ts';
import type { ExperimentEntry, LabNeed } from '#domain/experiment/experiment.ts';
import { fileText } from '#domain/text/file-text.ts';
import { yamlText } from '../../ground/workspace/files/yaml/yaml-text.ts';
import { parseExperiment } from './file/parse-experiment.ts';

type Place = ExperimentEntry['from'];

/** Experiments as files: those that come with Jetlab, and those of the workspace. */
export class ExperimentFiles {
  readonly #dirs: Record<Place, string>;

  constructor(dirs: Record<Place, string>) {
    this.#dirs = dirs;
  }

  /** The experiments of Jetlab first, then those of the workspace, each sorted by file name. */
  list(): ExperimentEntry[] {
    return (['catalogue', 'workspace'] as const).flatMap((from) =>
      namesIn(this.#dirs[from]).map((file) => entryOf(file, from, readFileSync(join(this.#dirs[from], file)))),
    );
  }

  /** @throws JetlabError `experiment-unknown`, `file-not-text` */
  read(file: string, from: Place): string {
    return fileText(file, this.#bytes(file, from), TextDecoder);
  }

  save(file: string, text: string): void {
    mkdirSync(this.#dirs.workspace, { recursive: true });
    writeFileSync(join(this.#dirs.workspace, file), text);
  }

  /** @throws JetlabError `experiment-unknown` */
  remove(file: string): void {
    this.#bytes(file, 'workspace');
    rmSync(join(this.#dirs.workspace, file));
  }

  #bytes(file: string, from: Place): Buffer {
    try {
      return readFileSync(join(this.#dirs[from], file));
    } catch (cause) {
      throw new JetlabError('experiment-unknown', { what: `experiment ${file}` }, { cause });
    }
  }
}

/** Kinds of faults that delete all stored data of nodes, including other streams. */
export function isDestructive(file: ExperimentFile): boolean {
  return file.steps.some(
    (step) =>
      step.do === 'inject' &&
      (step.fault.kind === 'storage.wipe' ||
        step.fault.kind === 'storage.roll-back' ||
        step.fault.kind === 'storage.damage'),
  );
}

/** What the lab must be like for this experiment. */
export function needsOf({ lab, steps }: ExperimentFile): LabNeed[] {
  const changes = steps.flatMap((step) => (step.do === 'change' ? step.login.kind : []));
  return [
    ...(lab === undefined ? [] : [lab]),
    ...(changes.includes('login.password') ? (['passwords'] as const) : []),
    ...(changes.includes('login.certificate') ? (['tls'] as const) : []),
  ];
}

function entryOf(name: string, from: Place, bytes: Buffer): ExperimentEntry {
  const { text, problems: unread } = yamlText(name, bytes);
  const { file, problems } = unread.length > 0 ? { file: null, problems: unread } : parseExperiment(text);
  return {
    file: name,
    from,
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
  if (kinds.some((kind) => kind.startsWith('storage.'))) return 'storage';
  if (kinds.some((kind) => kind.startsWith('link.') || kind.startsWith('split'))) return 'network';
  return kinds.every((kind) => kind.startsWith('program.')) ? 'clients' : 'nodes';
}

/** Only names that the contract allows. Ignores all other files. */
function namesIn(dir: string): string[] {
  try {
    return readdirSync(dir)
      .filter((name) => /^[a-z0-9][a-z0-9-]{0,60}\.yaml$/.test(name))
      .sort();
  } catch {
    return [];
  }
}
