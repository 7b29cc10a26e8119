import { useState, type DragEvent, type ReactNode } from 'react';
import { NoMatch } from '#renderer/features/files/NoMatch.tsx';
import { useTopic } from '#renderer/host/index.ts';
import { navigate, redirect } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import { cx } from '#renderer/ui/cx.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { ListSkeleton } from '#renderer/ui/ListSkeleton.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { ImportButton, ImportReport } from '../../import/Import.tsx';
import { useImport } from '../../import/use-import.ts';
import { LESSONS, pathOfLesson } from '../lesson-path.ts';
import { groupLessons, suggested } from './lesson-groups.ts';
import { LessonInspector } from './LessonInspector.tsx';
import { LessonList } from './LessonList.tsx';
import { LessonsBar } from './LessonsBar.tsx';
import styles from './LessonsScreen.module.css';

const AWAITED = [148, 112, 164, 128, 140].map((title) => [title, title + 120, 48]);

interface LessonsScreenProps {
  /** The links to the other lists of the Learn screen. */
  tabs: ReactNode;
  selected: string | null;
}

/** Lists the lessons that come with Jetlab and the user's own. The selected one is shown in a side panel. */
export function LessonsScreen({ tabs, selected }: LessonsScreenProps) {
  const lessons = useTopic('lesson.list', null);
  const isInspectorOpen = useView((view) => view.isInspectorOpen);
  const [filter, setFilter] = useState('');
  const [isOver, setOver] = useState(false);
  const imports = useImport('lesson', pathOfLesson);
  const groups = lessons ? groupLessons(lessons, filter) : [];
  const listed = filter === '' ? (lessons ?? []) : groups.flatMap((group) => group.lessons);
  const shown =
    listed.find(({ id }) => id === selected) ?? (selected === null || filter !== '' ? suggested(listed) : null);
  const select = (id: string) => (selected === null ? navigate : redirect)(pathOfLesson(id));

  const onDrop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    const [file] = event.dataTransfer.files;
    if (file) void imports.take(file);
  };
  return (
    <div className="fill-row">
      <div
        className={cx(styles.main, isOver && styles.over)}
        role="presentation"
        onDragOver={(event) => {
          event.preventDefault();
          setOver(true);
        }}
        onDragLeave={() => setOver(false)}
        onDrop={onDrop}
      >
        <ScreenBar
          title="Learn"
          actions={
            <LessonsBar
              lessons={lessons}
              filter={filter}
              onFilter={setFilter}
              importButton={<ImportButton imports={imports} />}
            />
          }
        >
          {tabs}
        </ScreenBar>
        <ImportReport imports={imports} />
        {!lessons && (
          <ListSkeleton rows={AWAITED} columns="246px minmax(0, 1fr) 68px" height={8}>
            Jetlab is reading the lesson files.
          </ListSkeleton>
        )}
        {lessons?.length === 0 && (
          <div className="padded">
            <EmptyState icon="book" title="There are no lessons">
              A lesson is a file that says what to predict, do and measure on the real cluster. Drop a lesson file here,
              or import it.
            </EmptyState>
          </div>
        )}
        {groups.length === 0 && filter !== '' && (
          <NoMatch kind="lesson" filter={filter} onClear={() => setFilter('')} />
        )}
        {groups.length > 0 && (
          <LessonList
            groups={groups}
            shown={shown}
            onSelect={select}
            onOpen={(id) => {
              select(id);
              useView.getState().showInspector(true);
            }}
          />
        )}
        {isOver && <p className={styles.drop}>Drop a lesson file to import it</p>}
      </div>
      {isInspectorOpen && lessons && (shown || selected !== null) && (
        // In a narrow window the inspector covers the list, so there it is shown only for a lesson that the user has
        // selected.
        <div className={cx(styles.inspector, selected === null && styles.suggested)}>
          <LessonInspector key={shown?.id ?? ''} lesson={shown} onClose={() => closeInspector(selected)} />
        </div>
      )}
    </div>
  );
}

function closeInspector(selected: string | null): void {
  if (selected === null) useView.getState().showInspector(false);
  else navigate(LESSONS);
}
