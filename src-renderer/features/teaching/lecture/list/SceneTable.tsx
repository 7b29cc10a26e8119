import type { LectureRun, LectureSummary, LectureTrial } from '#features/teaching/model/lecture/lecture.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { formatMinutes, formatTakes } from '../format.ts';
import { onLecture, startLecture } from '../lecture-actions.ts';
import styles from './LecturesScreen.module.css';

interface SceneTableProps {
  lecture: LectureSummary;
  run: LectureRun | null;
  /** The results of the lecture's last trial run on this machine. */
  trial: LectureTrial | null;
}

/** Lists a lecture's scenes with their planned time, and how long their actions in the lab take on this machine. */
export function SceneTable({ lecture, run, trial }: SceneTableProps) {
  const at = run?.id === lecture.id ? run.index : null;
  // While this lecture is running, take the scenes from `run`. Their measured times are newer than those in `lecture`.
  const scenes = run?.id === lecture.id ? run.scenes : lecture.scenes;
  return (
    <div className={styles.scroll}>
      <table className={styles.scenes}>
        <TableHead titles={['Scene', 'Planned', 'Measured', 'Set-up alone']} hasActions />
        <tbody>
          {scenes.map((scene, index) => {
            const failure = trial?.scenes.find(({ id }) => id === scene.id)?.failure ?? null;
            return (
              <tr key={scene.id} className={cx(index === at && styles.at)} aria-current={index === at || undefined}>
                <th scope="row">
                  <span className="text-3">{index + 1}</span> <SafeText text={scene.title} />
                  {failure && (
                    <p className="text-down">
                      <Icon name="error" size={12} /> <SafeText text={failure.message} />
                    </p>
                  )}
                </th>
                <td>{formatMinutes(scene.minutes)}</td>
                <td>{formatTakes(scene.takes)}</td>
                <td>{formatTakes(scene.begins)}</td>
                <td>
                  <ActionButton
                    action={{ ...startLecture, icon: 'play', label: 'Play alone' }}
                    context={onLecture(lecture, scene)}
                    size="sm"
                    words="label"
                  />
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
