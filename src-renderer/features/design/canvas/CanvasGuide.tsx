import { useShallow } from 'zustand/react/shallow';
import type { Design } from '#features/design/model/document.ts';
import { useView } from '#renderer/state/view.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import styles from '../inspector/inspector.module.css';
import { FollowMessage } from '../play/FollowMessage.tsx';
import { isPlaying, usePlay } from '../play/play-state.ts';

const LINES = [
  ['Service to subject', 'it publishes'],
  ['Subject to stream', 'it is stored'],
  ['Stream to service', 'a consumer'],
  ['Subject to consumer', 'its filter'],
  ['Subject to service', 'core NATS'],
  ['Stream to stream', 'a source or mirror'],
  ['Subject to subject', 'a mapping'],
  ['Service to bucket', 'it puts'],
  ['Bucket to service', 'it watches'],
] as const;

const KEYS = [
  ['Draw a line', 'L'],
  ['Rename', 'F2'],
  ['Duplicate', 'Ctrl D'],
  ['Remove', 'Del'],
  ['Remove a line, and more', 'Shift F10'],
] as const;

/**
 * The help panel that replaces the inspector while nothing is selected. It keeps the canvas at the same width, so that
 * selecting a box does not move the drawing.
 */
export function CanvasGuide({ design }: { design: Design }) {
  const isPlayed = usePlay(isPlaying);
  const title = isPlayed ? 'Playing' : 'Drawing';
  return (
    <Inspector
      label={title}
      onClose={() => useView.getState().showInspector(false)}
      head={
        <>
          <Icon name={isPlayed ? 'play' : 'designer'} />
          <h2>{title}</h2>
        </>
      }
    >
      {isPlayed ? <PlayGuide design={design} /> : <DrawGuide />}
    </Inspector>
  );
}

function DrawGuide() {
  return (
    <>
      <Section>
        <p className={styles.caption}>
          Drag from the circle of a box. A line that ends on a free place adds what is missing.
        </p>
      </Section>
      <Section title="A line is a decision">
        <Facts rows={LINES} />
      </Section>
      <Section title="Keys">
        <Facts rows={KEYS.map(([what, keys]) => [what, <Keys key={keys} keys={keys} />])} />
      </Section>
    </>
  );
}

function PlayGuide({ design }: { design: Design }) {
  const notes = usePlay(useShallow(({ status }) => status?.notes.map((note) => note.text) ?? []));
  return (
    <>
      <Section>
        <p className={styles.caption}>
          Each service has a stand-in, a real client of the lab. Select a service to stop it, slow it down or let it
          fail.
        </p>
      </Section>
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
