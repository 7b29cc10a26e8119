import { ReactFlowProvider } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { moveCard } from '#features/canvas/model/arrange.ts';
import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { impactOf } from '#features/canvas/model/impact.ts';
import { withDifferences } from '#features/canvas/model/programs/mark-differences.ts';
import { figuresOfPrograms } from '#features/canvas/model/programs/program-figures.ts';
import { hasHandlers } from '#features/design/model/flow/handlers.ts';
import { layOutByDomain } from '#features/design/model/system/by-domain.ts';
import { layOutByService } from '#features/design/model/system/by-service.ts';
import type { Card, Item, Positions } from '#features/design/model/system/drawing.ts';
import { layOutByFlow } from '#features/design/model/system/flow/by-flow.ts';
import { kindAndName, partOf, systemOf } from '#features/design/model/system/system.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { useLive } from '#renderer/features/design/view/live-state.ts';
import { useTopic } from '#renderer/host/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { Slot, type SlotProps } from '#renderer/state/slots.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { Switch } from '#renderer/ui/Switch.tsx';
import { useSize } from '#renderer/ui/use-size.ts';
import { AddClients, AddSlots, AddStrip, SLOTS_HEIGHT, UndoButtons } from '../drawing/AddButtons.tsx';
import { resetCanvas, useCanvas } from '../drawing/canvas-state.ts';
import { ClusterNotes } from '../drawing/ClusterNotes.tsx';
import { DragStatus } from '../drawing/DragHints.tsx';
import { FlowOverlay } from '../drawing/FlowOverlay.tsx';
import { GestureStatus } from '../drawing/GestureStatus.tsx';
import { LineDrag } from '../drawing/line-drag.ts';
import { LintNotes } from '../drawing/LintNotes.tsx';
import { routeElementsOf, Scene } from '../drawing/scene.ts';
import { SystemCanvas } from '../drawing/SystemCanvas.tsx';
import { chosenIn, useInspected } from '../drawing/use-inspected.ts';
import { useFit } from '../drawing/viewport.ts';
import { ZoomButtons } from '../drawing/ZoomButtons.tsx';
import { AddOnLines } from '../programs/Differences.tsx';
import { useComparison, useTraceWay } from '../programs/programs-state.ts';
import { WHOLE, type Framing } from './framing.ts';
import { FramingControls, Trail } from './FramingControls.tsx';
import { ImpactPanel, type Stopped } from './ImpactPanel.tsx';
import { MapMenus } from './MapMenus.tsx';
import { NARROWEST, scaleToPlay } from './play-scale.ts';
import { shownSvg } from './shown-svg.ts';
import { SystemFoot } from './SystemFoot.tsx';
import styles from './SystemView.module.css';
import { useObserved } from './use-observed.ts';

/**
 * In a design with at most this many subjects, selecting a box does not dim the unrelated lines, because every line is
 * easy to follow anyway.
 */
const FEW_SUBJECTS = 12;

/** The System view: a canvas with the whole system, on which the user draws the design and plays it. */
export function SystemView(props: SlotProps['designer.system']) {
  useEffect(() => resetCanvas, []);
  return (
    <ReactFlowProvider>
      <SystemEditor {...props} />
    </ReactFlowProvider>
  );
}

function SystemEditor({ id, design }: SlotProps['designer.system']) {
  const [frame, frameSize] = useSize<HTMLDivElement>();
  const [framing, setFraming] = useState<Framing>(() => ({ ...WHOLE, by: hasHandlers(design) ? 'flow' : 'domain' }));
  const [wantsPrograms, setWantsPrograms] = useState(false);
  const [stopped, setStopped] = useState<Stopped | null>(null);
  const { by, trail, showsAll } = framing;
  const keys = useCanvas((state) => state.keys);
  const source = useCanvas((state) => state.source);
  const created = useCanvas((state) => state.created);
  const isPlayed = useLive((state) => state.isPlayed);
  const traffic = useLive((state) => state.traffic);
  const streams = useTopic('stream.list', null);
  const observed = useObserved(isPlayed ? undefined : traffic);

  const canvas = useMemo(() => canvasOf(design), [design]);
  const showsPrograms = wantsPrograms && by === 'flow' && !isPlayed;
  const programs = useComparison(canvas, showsPrograms);
  const { comparison, differences } = programs;
  const figures = useMemo(() => comparison && figuresOfPrograms(comparison.seen), [comparison]);
  const whole = useMemo(
    () => programs.system ?? (observed ? systemOf(design, observed) : canvas.system),
    [design, canvas, observed, programs.system],
  );
  const system = useMemo(
    () => trail.reduce((part, { holds }) => partOf(part, [...holds, ...created]), whole),
    [whole, trail, created],
  );
  const isWhole = trail.length === 0;
  const slotsHeight = isPlayed || by !== 'domain' ? 0 : SLOTS_HEIGHT;
  const scale = useMemo(
    () => (isPlayed && by !== 'flow' ? scaleToPlay(system, frameSize) : 1),
    [isPlayed, by, system, frameSize],
  );
  const layOutWith = useCallback(
    (moved: Positions) => {
      const size = {
        width: Math.max(isPlayed ? NARROWEST.toPlay : NARROWEST.toDraw, Math.floor(frameSize.width / scale)),
        height: showsAll ? Infinity : Math.max(0, Math.floor(frameSize.height / scale) - slotsHeight),
      };
      const positions = isWhole ? { ...design.map?.places, ...moved } : {};
      if (by === 'flow') {
        const drawing = layOutByFlow(system, frameSize, positions, isPlayed || differences ? 'play' : 'draw');
        return differences ? withDifferences(drawing, canvas, differences) : drawing;
      }
      return by === 'domain'
        ? layOutByDomain(system, size, positions, isPlayed ? 'play' : 'draw')
        : layOutByService(system, size, positions);
    },
    [system, by, frameSize, scale, slotsHeight, showsAll, isWhole, isPlayed, design.map, canvas, differences],
  );
  const scene = useMemo(() => new Scene(canvas, layOutWith({})), [canvas, layOutWith]);
  const selection = useMemo(() => scene.selection(keys), [scene, keys]);
  const drag = useMemo(() => LineDrag.from(scene, source), [scene, source]);
  const impact = useMemo(
    () => stopped && impactOf(whole, 'elements' in stopped ? stopped : { node: stopped.node, placed: streams ?? [] }),
    [whole, stopped, streams],
  );
  useInspected(keys, () => chosenIn(design, selection));

  const way = useTraceWay(whole);
  const view = useMemo(() => [framing, isPlayed, scale], [framing, isPlayed, scale]);
  const fit = useFit(scene.drawing, frameSize, view, slotsHeight);

  const reframe = (next: Partial<Framing>) => {
    setFraming({ ...framing, ...next });
    if (next.by !== undefined || next.trail !== undefined) resetCanvas();
  };
  const open = (item: Pick<Item, 'label' | 'holds'>) => {
    const holds = routeElementsOf(item);
    if (holds.join('\n') === trail.at(-1)?.holds.join('\n')) return;
    const [kind, name] = kindAndName(holds[0] ?? '');
    const label = kind === 'subject' || item.holds[0]?.startsWith('input ') ? name : item.label;
    reframe({ by: by === 'flow' ? by : 'domain', trail: [...trail, { label, holds }] });
  };
  const move = (card: Card, position: number[]) =>
    useDesign.getState().change(moveCard(design, card, position), `move ${card.key}`);
  const rates = observed ? 'live rate' : 'planned rate';
  const title = [`System map of ${design.name}`, ...trail.map((step) => step.label)].join(', ');
  const showPrograms = (isOn: boolean) => {
    setWantsPrograms(isOn);
    if (isOn && by !== 'flow') reframe({ by: 'flow' });
  };

  return (
    <div className={cx(styles.view, isPlayed && styles.playing)}>
      <div className={styles.bar}>
        {isPlayed ? <Slot name="canvas.strip" /> : <AddStrip scene={scene} selection={selection} />}
        <FramingControls system={whole} by={by} onReframe={reframe} />
      </div>
      <div ref={frame} {...pointMark('designer.canvas')} className={styles.frame}>
        {frameSize.width > 0 && (
          <SystemCanvas
            scene={scene}
            selection={selection}
            drag={drag}
            routes={system.subjects.length > FEW_SUBJECTS && !isPlayed ? system.routes : null}
            emphasis={impact ?? way}
            layOutWith={layOutWith}
            onOpen={open}
            onBack={() => (stopped ? setStopped(null) : !isWhole && reframe({ trail: trail.slice(0, -1) }))}
            onMove={isWhole ? move : null}
          >
            {isPlayed && <Slot name="canvas.figures" scene={scene} />}
            {!isPlayed && !drag && <ClusterNotes id={id} scene={scene} />}
            {figures && <FlowOverlay drawing={scene.drawing} figures={figures} />}
            {comparison && <AddOnLines scene={scene} comparison={comparison} />}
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
        <div className={styles.status}>
          {drag ? <DragStatus drag={drag} /> : (programs.refusal ?? <GestureStatus design={design} />)}
        </div>
        <AddClients scene={scene} />
        {!isPlayed && currentTarget() === null && (
          <Switch isOn={showsPrograms} onChange={showPrograms}>
            Programs
          </Switch>
        )}
        {isPlayed && <UndoButtons />}
        <MapMenus
          id={id}
          design={design}
          showsAll={showsAll}
          nodes={[...new Set((streams ?? []).flatMap((stream) => stream.replicas))].toSorted()}
          asShown={() => shownSvg(scene.drawing, title, impact ?? way, rates)}
          onReframe={reframe}
          onStop={setStopped}
        />
        <ZoomButtons onFit={fit} />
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
      <Slot name="canvas.below" canvas={canvas} selection={selection} />
    </div>
  );
}
