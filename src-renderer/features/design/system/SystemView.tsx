import { ReactFlowProvider, useReactFlow } from '@xyflow/react';
import { useCallback, useEffect, useEffectEvent, useLayoutEffect, useMemo, useState } from 'react';
import { canvasOf } from '#features/design/model/canvas/canvas-of.ts';
import type { DesignTraffic } from '#features/design/model/design.ts';
import type { Design } from '#features/design/model/document.ts';
import { moveCard } from '#features/design/model/system/arrange.ts';
import { layOutByDomain } from '#features/design/model/system/by-domain.ts';
import { layOutByService } from '#features/design/model/system/by-service.ts';
import { wholeSvg } from '#features/design/model/system/draw.ts';
import type { Card, Item, Positions } from '#features/design/model/system/drawing.ts';
import { impactOf } from '#features/design/model/system/impact.ts';
import { paletteOf } from '#features/design/model/system/palette.ts';
import { shapeText } from '#features/design/model/system/shape.ts';
import { kindAndName, partOf, systemOf } from '#features/design/model/system/system.ts';
import { useTopic } from '#renderer/host/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { cx } from '#renderer/ui/cx.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { AddSlots, AddStrip, SLOTS_HEIGHT, UndoButtons } from '../canvas/AddButtons.tsx';
import { resetCanvas, useCanvas } from '../canvas/canvas-state.ts';
import { ClusterNotes } from '../canvas/ClusterNotes.tsx';
import { DragStatus } from '../canvas/DragHints.tsx';
import { GestureStatus } from '../canvas/GestureStatus.tsx';
import { LineDrag } from '../canvas/line-drag.ts';
import { LintNotes } from '../canvas/LintNotes.tsx';
import { Scene } from '../canvas/scene.ts';
import { SystemCanvas } from '../canvas/SystemCanvas.tsx';
import { chosenIn, useInspected } from '../canvas/use-inspected.ts';
import { viewportFor } from '../canvas/viewport.ts';
import { ZoomButtons } from '../canvas/ZoomButtons.tsx';
import { useDesign } from '../document/design-state.ts';
import { Balance } from '../play/Balance.tsx';
import { isPlaying, usePlay } from '../play/play-state.ts';
import { PlayFigures } from '../play/PlayFigures.tsx';
import { PlayStrip } from '../play/PlayStrip.tsx';
import { WHOLE, type Framing } from './framing.ts';
import { FramingControls, Trail } from './FramingControls.tsx';
import { ImpactPanel, type Stopped } from './ImpactPanel.tsx';
import { MapMenus } from './MapMenus.tsx';
import { NARROWEST, scaleToPlay } from './play-scale.ts';
import { SystemFoot } from './SystemFoot.tsx';
import styles from './SystemView.module.css';
import { useObserved } from './use-observed.ts';

interface SystemViewProps {
  id: string;
  design: Design;
  /** The live message rates; set only while the "Traffic" switch is on. */
  traffic: DesignTraffic | undefined;
}

/**
 * In a design with at most this many subjects, selecting a box does not dim the unrelated lines, because every line is
 * easy to follow anyway.
 */
const FEW_SUBJECTS = 12;

/** The System view: a canvas with the whole system, on which the user draws the design and plays it. */
export function SystemView(props: SystemViewProps) {
  useEffect(() => resetCanvas, []);
  return (
    <ReactFlowProvider>
      <SystemEditor {...props} />
    </ReactFlowProvider>
  );
}

function SystemEditor({ id, design, traffic }: SystemViewProps) {
  const [frame, frameSize] = useSize<HTMLDivElement>();
  const [framing, setFraming] = useState(WHOLE);
  const [stopped, setStopped] = useState<Stopped | null>(null);
  const { by, trail, showsAll } = framing;
  const keys = useCanvas((state) => state.keys);
  const source = useCanvas((state) => state.source);
  const created = useCanvas((state) => state.created);
  const isPlayed = usePlay(isPlaying);
  const streams = useTopic('stream.list', null);
  const observed = useObserved(isPlayed ? undefined : traffic);

  const canvas = useMemo(() => canvasOf(design), [design]);
  const whole = useMemo(() => (observed ? systemOf(design, observed) : canvas.system), [design, canvas, observed]);
  const system = useMemo(
    () => trail.reduce((part, { holds }) => partOf(part, [...holds, ...created]), whole),
    [whole, trail, created],
  );
  const isWhole = trail.length === 0;
  const slotsHeight = isPlayed || by === 'service' ? 0 : SLOTS_HEIGHT;
  const scale = useMemo(() => (isPlayed ? scaleToPlay(system, frameSize) : 1), [isPlayed, system, frameSize]);
  const layOutWith = useCallback(
    (moved: Positions) => {
      const size = {
        width: Math.max(isPlayed ? NARROWEST.toPlay : NARROWEST.toDraw, Math.floor(frameSize.width / scale)),
        height: showsAll ? Infinity : Math.max(0, Math.floor(frameSize.height / scale) - slotsHeight),
      };
      const positions = isWhole ? { ...design.map?.places, ...moved } : {};
      return by === 'domain'
        ? layOutByDomain(system, size, positions, isPlayed ? 'play' : 'draw')
        : layOutByService(system, size, positions);
    },
    [system, by, frameSize, scale, slotsHeight, showsAll, isWhole, isPlayed, design.map],
  );
  const scene = useMemo(() => new Scene(canvas, layOutWith({})), [canvas, layOutWith]);
  const selection = useMemo(() => scene.selection(keys), [scene, keys]);
  const drag = useMemo(() => LineDrag.from(scene, source), [scene, source]);
  const impact = useMemo(
    () => stopped && impactOf(whole, 'elements' in stopped ? stopped : { node: stopped.node, placed: streams ?? [] }),
    [whole, stopped, streams],
  );
  useInspected(keys, () => chosenIn(design, selection));

  const flow = useReactFlow();
  const show = (height: number) =>
    void flow.setViewport(viewportFor({ width: scene.drawing.width, height }, frameSize));
  const showFromTop = useEffectEvent(() => show(frameSize.height));
  useLayoutEffect(() => showFromTop(), [frameSize, framing, isPlayed, scale]);

  const reframe = (next: Partial<Framing>) => {
    setFraming({ ...framing, ...next });
    if (next.by !== undefined || next.trail !== undefined) resetCanvas();
  };
  const open = ({ label, holds }: Pick<Item, 'label' | 'holds'>) => {
    if (holds.join('\n') === trail.at(-1)?.holds.join('\n')) return;
    const [kind, name] = kindAndName(holds[0] ?? '');
    reframe({ by: 'domain', trail: [...trail, { label: kind === 'subject' ? name : label, holds }] });
  };
  const move = (card: Card, position: number[]) =>
    useDesign.getState().change(moveCard(design, card, position), `move ${card.key}`);
  const rates = observed ? 'live rate' : 'planned rate';
  const asShown = (): string => {
    const style = getComputedStyle(document.body);
    const palette = paletteOf((token) => style.getPropertyValue(`--${token}`).trim());
    const title = [`System map of ${design.name}`, ...trail.map((step) => step.label)].join(', ');
    return shapeText(wholeSvg(scene.drawing, title, { palette, emphasis: impact }, rates));
  };
  return (
    <div className={cx(styles.view, isPlayed && styles.playing)}>
      <div className={styles.bar}>
        {isPlayed ? <PlayStrip /> : <AddStrip scene={scene} selection={selection} />}
        <FramingControls system={whole} by={by} onReframe={reframe} />
      </div>
      <div ref={frame} {...pointMark('designer.canvas')} className={styles.frame}>
        {frameSize.width > 0 && (
          <SystemCanvas
            scene={scene}
            selection={selection}
            drag={drag}
            routes={system.subjects.length > FEW_SUBJECTS && !isPlayed ? system.routes : null}
            emphasis={impact}
            layOutWith={layOutWith}
            onOpen={open}
            onBack={() => (stopped ? setStopped(null) : !isWhole && reframe({ trail: trail.slice(0, -1) }))}
            onMove={isWhole ? move : null}
          >
            {isPlayed && <PlayFigures scene={scene} />}
            {!isPlayed && !drag && <ClusterNotes id={id} scene={scene} />}
            <LintNotes scene={scene} isPlaying={isPlayed} />
            {slotsHeight > 0 && <AddSlots scene={scene} selection={selection} />}
          </SystemCanvas>
        )}
        {scene.drawing.cards.length === 0 && (
          <p className={styles.nothing}>
            {by === 'service'
              ? 'There is no service yet.'
              : isWhole
                ? 'Add a service. Then drag from its circle to a free place, to say what it publishes.'
                : 'There is nothing to show of this part.'}
          </p>
        )}
      </div>
      <div className={styles.tools}>
        <Trail trail={trail} onReframe={reframe} />
        <div className={styles.status}>{drag ? <DragStatus drag={drag} /> : <GestureStatus design={design} />}</div>
        {isPlayed && <UndoButtons />}
        <MapMenus
          id={id}
          design={design}
          showsAll={showsAll}
          nodes={[...new Set((streams ?? []).flatMap((stream) => stream.replicas))].toSorted()}
          asShown={asShown}
          onReframe={reframe}
          onStop={setStopped}
        />
        <ZoomButtons onFit={() => show(scene.drawing.height + slotsHeight)} />
      </div>
      {stopped && impact && <ImpactPanel stopped={stopped} impact={impact} onClose={() => setStopped(null)} />}
      {!isPlayed && (
        <SystemFoot
          id={id}
          scene={scene}
          selection={selection}
          rates={rates}
          system={whole}
          onOpen={open}
          onStop={setStopped}
        />
      )}
      <Balance canvas={canvas} selection={selection} />
    </div>
  );
}
