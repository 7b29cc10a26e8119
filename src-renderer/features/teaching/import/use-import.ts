import { useState } from 'react';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { FileProblem } from '#basics/yaml/file-problem.ts';
import { useHost } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { counted } from '#renderer/ui/figures.ts';
import { readText } from '#renderer/ui/read-text.ts';

/** The largest file that the host reads. */
const MAX_BYTES = 200_000;

const COMMANDS = { lesson: 'lesson.import', lecture: 'lecture.save' } as const;

/** The result of the last import. */
type ImportOutcome =
  | { at: 'none' }
  | { at: 'refused'; file: string; problems: readonly FileProblem[] }
  | { at: 'failed'; file: string; error: ErrorData }
  /** A lesson or lecture with this id already exists. */
  | { at: 'exists'; file: string; text: string; error: ErrorData };

export interface Import {
  kind: keyof typeof COMMANDS;
  outcome: ImportOutcome;
  isBusy: boolean;
  take: (file: File) => Promise<void>;
  /** Repeats the import, and overwrites the existing lesson or lecture with the same id. */
  replace: () => Promise<void>;
  dismiss: () => void;
}

/**
 * Imports the file of a lesson or lecture. On success it navigates to the imported item; otherwise `outcome` has the
 * problems.
 */
export function useImport(kind: Import['kind'], pathOf: (id: string) => string): Import {
  const host = useHost();
  const [outcome, setOutcome] = useState<ImportOutcome>({ at: 'none' });
  const [isBusy, setBusy] = useState(false);

  const give = async (file: string, text: string, replace: boolean) => {
    try {
      const answer = await host.call(COMMANDS[kind], { text, replace });
      if (answer.at === 'kept') {
        setOutcome({ at: 'none' });
        announce(`${file} is imported.`);
        navigate(pathOf(answer.id));
        return;
      }
      setOutcome({ at: 'refused', file, problems: answer.problems });
      announce(`${file} was not imported: ${counted(answer.problems.length, 'problem')}.`);
    } catch (thrown) {
      const error = toErrorData(thrown, COMMANDS[kind]);
      const exists = thrown instanceof JetlabError && thrown.code === `${kind}-exists`;
      setOutcome(exists ? { at: 'exists', file, text, error } : { at: 'failed', file, error });
    }
  };
  const busily = async (work: () => Promise<void>) => {
    setBusy(true);
    await work();
    setBusy(false);
  };
  return {
    kind,
    outcome,
    isBusy,
    take: (file) =>
      busily(async () => {
        if (file.size > MAX_BYTES) {
          const text = `The file is too large. A ${kind} can have at most 200 kB.`;
          setOutcome({ at: 'refused', file: file.name, problems: [{ line: 1, column: 1, field: '', text }] });
          return;
        }
        try {
          await give(file.name, await readText(file), false);
        } catch (thrown) {
          setOutcome({ at: 'failed', file: file.name, error: toErrorData(thrown, COMMANDS[kind]) });
        }
      }),
    replace: () =>
      busily(async () => {
        if (outcome.at === 'exists') await give(outcome.file, outcome.text, true);
      }),
    dismiss: () => setOutcome({ at: 'none' }),
  };
}
