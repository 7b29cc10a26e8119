import { useRef, type ReactNode } from 'react';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { FileButton } from '#renderer/ui/FileButton.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { useFocusBack } from '#renderer/ui/screen-focus.ts';
import { FileProblems } from './FileProblems.tsx';
import styles from './Import.module.css';
import type { Import } from './use-import.ts';

/** The Import button, which lets the user pick the YAML file of a lesson or lecture. */
export function ImportButton({ imports: { isBusy, take } }: { imports: Import }) {
  return (
    <FileButton accept=".yaml,.yml" busy={isBusy} onChoose={(file) => void take(file)}>
      Import
    </FileButton>
  );
}

/** Shows why the last file was not imported. Renders nothing if there was no failure. */
export function ImportReport({ imports }: { imports: Import }) {
  const { outcome } = imports;
  if (outcome.at === 'none') return null;
  const away = (
    <Button size="sm" onPress={imports.dismiss}>
      Hide this message
    </Button>
  );
  return (
    <Report>
      {outcome.at === 'refused' ? (
        <Note
          kind="down"
          role="alert"
          title={`${outcome.file} was not imported: ${counted(outcome.problems.length, 'problem')}`}
          actions={away}
        >
          <FileProblems file={outcome.file} problems={outcome.problems} />
        </Note>
      ) : (
        <Note
          kind={outcome.at === 'exists' ? 'late' : 'down'}
          role="alert"
          title={`${outcome.file}: ${outcome.error.message}`}
          actions={
            <>
              {outcome.at === 'exists' && (
                <Button size="sm" busy={imports.isBusy} onPress={() => void imports.replace()}>
                  Replace the {imports.kind}
                </Button>
              )}
              {away}
            </>
          }
        >
          {outcome.error.help}
        </Note>
      )}
    </Report>
  );
}

function Report({ children }: { children: ReactNode }) {
  const report = useRef<HTMLDivElement>(null);
  useFocusBack(report);
  return (
    <div ref={report} className={styles.report}>
      {children}
    </div>
  );
}
