import type { ErrorData } from '#basics/errors/errors.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import type { AnyField } from '../config-draft.ts';
import type { DraftState } from '../draft-store.ts';
import type { FormProblem } from '../problem.ts';
import { ChangeTable, type ChangeNote } from './ChangeTable.tsx';
import { ProblemList } from './ProblemList.tsx';

interface ReviewChangesProps<Step extends string> {
  name: string;
  fields: readonly AnyField[];
  draft: DraftState<Step>;
  notes: Readonly<Record<string, ChangeNote>>;
  problems: readonly FormProblem[];
  error: ErrorData | null;
}

/** The last step of an edit, which shows the old and new values and their problems. */
export function ReviewChanges<Step extends string>(props: ReviewChangesProps<Step>) {
  const { name, fields, draft, notes, problems, error } = props;
  return (
    <>
      {error && <ErrorNote error={error} />}
      <ChangeTable
        label={`Changes to ${name}`}
        fields={fields}
        before={draft.base}
        after={draft.config}
        notes={notes}
      />
      <ProblemList fields={fields} problems={problems} onGo={(group) => draft.go(group as Step)} />
    </>
  );
}

export function UnreadNote({ error, onReload }: { error: ErrorData; onReload: () => void }) {
  return (
    <ErrorNote
      error={error}
      actions={
        <Button size="sm" onPress={onReload}>
          Reload
        </Button>
      }
    />
  );
}
