import type { Design } from '#features/design/model/document.ts';
import styles from '#renderer/features/design/inspector/inspector.module.css';
import { useLive } from '#renderer/features/design/view/live-state.ts';
import { Slot } from '#renderer/state/slots.tsx';
import { useView } from '#renderer/state/view.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import { ProgramsGuide } from '../programs/ProgramFacts.tsx';
import { usePrograms } from '../programs/programs-state.ts';

const LINES = [
  ['Service to subject', 'it publishes'],
  ['Subject to stream', 'it is stored'],
  ['Stream to service', 'a consumer'],
  ['Subject to consumer', 'its filter'],
  ['Subject to service', 'it reads'],
  ['Stream to stream', 'a source or mirror'],
  ['Subject to subject', 'a mapping'],
  ['Service to bucket', 'it puts'],
  ['Bucket to service', 'it watches'],
  ['Input to output, by flow', 'it causes that'],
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
  const isPlayed = useLive((state) => state.isPlayed);
  const hasPrograms = usePrograms((state) => state.shown !== null);
  const title = isPlayed ? 'Playing' : hasPrograms ? 'Programs' : 'Drawing';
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
      {isPlayed ? <Slot name="canvas.guide" design={design} /> : hasPrograms ? <ProgramsGuide /> : <DrawGuide />}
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
