import { ReactFlowProvider } from '@xyflow/react';
import { useMemo, useEffect, useCallback } from 'react';
import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { figuresOfPrograms } from '#features/canvas/model/programs/program-figures.ts';
import { emptyDesign } from '#features/design/model/document.ts';
import { LEGEND, legend } from '#features/design/model/system/draw.ts';
import type { Item } from '#features/design/model/system/drawing.ts';
import { layOutByFlow } from '#features/design/model/system/flow/by-flow.ts';
import { THEMED } from '#features/design/model/system/palette.ts';
import { kindAndName } from '#features/design/model/system/system.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { designOfPrograms } from '#features/rollout/model/programs/design-of-programs.ts';
import { NO_NAMES } from '#features/rollout/model/programs/running.ts';
import { SeenUses } from '#features/rollout/model/programs/seen-uses.ts';
import { describeUse } from '#features/rollout/model/programs/uses.ts';
import { createDesign } from '#renderer/features/design/document/design-files.ts';
import { shapeElement } from '#renderer/features/design/parts/shape-element.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { callsPath } from '#renderer/state/paths.ts';
import { pointMark } from '#renderer/state/points.ts';
import { usePrefill } from '#renderer/state/prefill.ts';
import { navigate } from '#renderer/state/route.ts';
import { useView } from '#renderer/state/view.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector } from '#renderer/ui/Inspector.tsx';
import { BarDivider, ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { useIsDocked } from '#renderer/ui/use-is-docked.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { drawCluster } from '../draw-cluster.ts';
import { resetCanvas, select, useCanvas } from '../drawing/canvas-state.ts';
import { FlowOverlay } from '../drawing/FlowOverlay.tsx';
import { Scene } from '../drawing/scene.ts';
import { SystemCanvas } from '../drawing/SystemCanvas.tsx';
import { useFit } from '../drawing/viewport.ts';
import { ZoomButtons } from '../drawing/ZoomButtons.tsx';
import { copySvg, shownSvg } from '../system/shown-svg.ts';
import styles from '../system/SystemView.module.css';
import { ProgramFacts, ProgramsGuide } from './ProgramFacts.tsx';
import { useSameLines, useShow, useTraceWay } from './programs-state.ts';

const NAME = 'running';
const EMPTY = emptyDesign(NAME);

/** The canvas with the programs that run on the lab. It needs no design, and can become one. */
export function RunningView() {
  useEffect(() => resetCanvas, []);
  return (
    <ReactFlowProvider>
      <Running />
    </ReactFlowProvider>
  );
}

function Running() {
  const host = useHost();
  const since = usePrefill((prefill) => prefill.runningSince);
  const answer = useTopic('design.running', since === undefined ? NO_NAMES : { ...NO_NAMES, since });
  const running = answer && 'programs' in answer ? answer : undefined;
  const seen = useMemo(() => running && new SeenUses(EMPTY, running), [running]);
  useShow(seen, null);

  const drawn = useSameLines(
    running,
    JSON.stringify([
      seen?.all.map(describeUse),
      running?.programs.map(({ name, outputs }) => [name, outputs.map(({ cause }) => roughly(cause?.perInput ?? 1))]),
      running?.streams,
      running?.consumers,
    ]),
  );
  const canvas = useMemo(() => canvasOf(drawn ? designOfPrograms(drawn, NAME) : EMPTY), [drawn]);
  const [frame, frameSize] = useSize<HTMLDivElement>();
  const layOut = useCallback(() => layOutByFlow(canvas.system, frameSize, {}, 'play'), [canvas, frameSize]);
  const scene = useMemo(() => new Scene(canvas, layOut()), [canvas, layOut]);
  const keys = useCanvas((state) => state.keys);
  const selection = useMemo(() => scene.selection(keys), [scene, keys]);
  const figures = useMemo(() => seen && figuresOfPrograms(seen), [seen]);
  const way = useTraceWay(canvas.system);
  const fit = useFit(scene.drawing, frameSize, null);
  const isInspectorOpen = useView((state) => state.isInspectorOpen);
  const isDocked = useIsDocked();

  const [item] = selection.items;
  const [kind, name] = kindAndName((item && scene.cardOf(item)?.key) ?? ' ');
  const service = kind === 'service' ? name : null;
  useEffect(() => {
    if (service !== null) useView.getState().showInspector(true);
  }, [service]);
  const openCalls = (own: Item) => {
    const [caller] =
      running?.programs.find((program) => scene.cardOf(own)?.key === `service ${program.name}`)?.callers ?? [];
    if (caller !== undefined) navigate(callsPath(caller));
  };
  // Without programs, the subjects that the streams have stored say the most.
  const save = () =>
    running && seen?.all.length
      ? createDesign(host, NAME, printDesign(designOfPrograms(running, NAME)), 'system')
      : drawCluster(host);

  return (
    <div className="fill-row">
      <div className={styles.view} {...pointMark('designer.running')}>
        <ScreenBar
          title="Designer"
          actions={
            <Button variant="primary" icon="designer" onPress={() => void save()}>
              Save as design
            </Button>
          }
        >
          <BarDivider />
          <strong>Running programs</strong>
          {since !== undefined && <span className="text-3">since the lesson began</span>}
        </ScreenBar>
        <div ref={frame} className={styles.frame}>
          {frameSize.width > 0 && (
            <SystemCanvas
              isReadOnly
              scene={scene}
              selection={selection}
              drag={null}
              routes={null}
              emphasis={way}
              layOutWith={layOut}
              onOpen={openCalls}
              onBack={() => select([])}
              onMove={null}
            >
              {figures && <FlowOverlay drawing={scene.drawing} figures={figures} />}
            </SystemCanvas>
          )}
          {answer && scene.drawing.cards.length === 0 && (
            <p className={styles.nothing}>
              {'refusal' in answer
                ? answer.refusal
                : 'Nothing runs yet. Start a program against the lab, and it appears here.'}
            </p>
          )}
        </div>
        <div className={styles.foot}>
          <svg className={styles.legend} height={LEGEND} role="group" aria-label="Legend">
            {shapeElement(legend(scene.drawing, 0, THEMED), 0)}
          </svg>
          <Button size="sm" icon="copy" onPress={() => void copySvg(shownSvg(scene.drawing, 'Running programs', way))}>
            Copy as SVG
          </Button>
          <ZoomButtons onFit={fit} />
        </div>
      </div>
      {isInspectorOpen && (isDocked || service !== null) && (
        <Inspector
          label={service === null ? 'Programs' : `Program ${service}`}
          onClose={() => useView.getState().showInspector(false)}
          head={
            <>
              <Icon name="service" />
              <h2>{service ?? 'Programs'}</h2>
            </>
          }
        >
          {service === null ? <ProgramsGuide /> : <ProgramFacts key={service} name={service} />}
        </Inspector>
      )}
    </div>
  );
}

/** A share in steps of 5 %. Each change of it lays the canvas out again. */
function roughly(share: number): number {
  return Math.round(share * 20);
}
