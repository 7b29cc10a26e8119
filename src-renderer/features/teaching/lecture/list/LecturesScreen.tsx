import type { ReactNode } from 'react';
import type { LectureSummary } from '#features/teaching/model/lecture/lecture.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { FileBrowser } from '#renderer/features/files/FileBrowser.tsx';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { ListSkeleton } from '#renderer/ui/ListSkeleton.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { ImportButton, ImportReport } from '../../import/Import.tsx';
import { useImport } from '../../import/use-import.ts';
import { formatMinutes } from '../format.ts';
import { pathOfLecture } from '../lecture-path.ts';
import { copyOf, NEW_LECTURE } from './lecture-text.ts';
import { LectureDetail } from './LectureDetail.tsx';
import styles from './LecturesScreen.module.css';

const AWAITED = [
  [180, 60],
  [220, 60],
];

interface LecturesScreenProps {
  /** The links to the other lists of the Learn screen. */
  tabs: ReactNode;
  selected: string | null;
}

/** Lists the built-in lectures and the workspace's own, and shows the selected one with its scenes. */
export function LecturesScreen({ tabs, selected }: LecturesScreenProps) {
  const host = useHost();
  const lectures = useTopic('lecture.list', null);
  const shown = selected === null ? lectures?.[0] : lectures?.find(({ id }) => id === selected);
  const imports = useImport('lecture', pathOfLecture);
  const taken = new Set(lectures?.map(({ id }) => id));
  const create = async () => {
    const answer = await host.call('lecture.save', { text: copyOf(NEW_LECTURE, taken), replace: false });
    if (answer.at === 'kept') navigate(pathOfLecture(answer.id));
  };
  return (
    <div className={styles.screen}>
      <ScreenBar
        title="Learn"
        actions={
          <>
            <ImportButton imports={imports} />
            <Button icon="plus" onPress={() => void callOrToast('lecture.save', create())}>
              New lecture
            </Button>
          </>
        }
      >
        {tabs}
      </ScreenBar>
      <ImportReport imports={imports} />
      {!lectures ? (
        <ListSkeleton rows={AWAITED} columns="246px minmax(0, 1fr)" height={8}>
          Jetlab is reading the lecture files.
        </ListSkeleton>
      ) : (
        <FileBrowser
          label="Lectures"
          groups={[{ title: null, rows: lectures.map(rowOf) }]}
          open={shown ? pathOfLecture(shown.id) : null}
          isNarrow
        >
          {shown ? (
            <LectureDetail key={shown.file} lecture={shown} taken={taken} />
          ) : (
            <div className="padded">
              <EmptyState icon="projector" title="There is no such lecture">
                It was removed, or its id has changed. Choose another one from the list.
              </EmptyState>
            </div>
          )}
        </FileBrowser>
      )}
    </div>
  );
}

function rowOf({ id, title, minutes, scenes, problems }: LectureSummary) {
  const below =
    problems.length > 0 ? (
      <span className="text-down">{counted(problems.length, 'problem')}</span>
    ) : (
      `${formatMinutes(minutes)}, ${counted(scenes.length, 'scene')}`
    );
  return { path: pathOfLecture(id), title, below };
}
