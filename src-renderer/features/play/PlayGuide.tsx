import { useShallow } from 'zustand/react/shallow';
import type { Design } from '#features/design/model/document.ts';
import styles from '#renderer/features/design/inspector/inspector.module.css';
import { Section } from '#renderer/ui/Inspector.tsx';
import { FollowMessage } from './FollowMessage.tsx';
import { usePlay } from './play-state.ts';
import { WayTimes } from './StageTimes.tsx';

/** The help beside the canvas while a design plays. */
export function PlayGuide({ design }: { design: Design }) {
  const notes = usePlay(useShallow(({ status }) => status?.notes.map((note) => note.text) ?? []));
  return (
    <>
      <Section>
        <p className={styles.caption}>
          Each service has a stand-in, a real client of the lab. Select a service to stop it, slow it down or let it
          fail.
        </p>
      </Section>
      <WayTimes />
      <FollowMessage subjects={design.subjects.map(({ subject }) => subject)} />
      {notes.length > 0 && (
        <Section title="Played differently from the design">
          {notes.map((text) => (
            <p key={text} className={styles.caption}>
              {text}
            </p>
          ))}
        </Section>
      )}
    </>
  );
}
