import { ReactFlow, SelectionMode, useReactFlow, ViewportPortal, type OnConnectEnd } from '@xyflow/react';
import { useEffect, useMemo, useRef, useState, type KeyboardEvent, type MouseEvent, type ReactNode } from 'react';
import '@xyflow/react/base.css';
import { emphasisOn, type Emphasis } from '#features/design/model/system/draw.ts';
import type { Drawing, Item, Point, Positions } from '#features/design/model/system/drawing.ts';
import type { Route } from '#features/design/model/system/system.ts';
import { takeFocusRequest } from '#renderer/features/design/document/initial-focus.ts';
import { FloatingMenu } from '#renderer/ui/FloatingMenu.tsx';
import { commandOfKey, type KeyContext } from './canvas-keys.ts';
import { perform, select, useCanvas } from './canvas-state.ts';
import styles from './Canvas.module.css';
import { CanvasLines } from './CanvasLines.tsx';
import { CardNode, domIdOf } from './CardNode.tsx';
import { contextMenu, lineMenu } from './commands.ts';
import { DragHints } from './DragHints.tsx';
import type { LineDrag } from './line-drag.ts';
import { NameField } from './NameField.tsx';
import { routeElementsOf } from './scene.ts';
import { useCardNodes } from './use-card-nodes.ts';
import { MAX_ZOOM, MIN_ZOOM, useKeepInView } from './viewport.ts';

interface SystemCanvasProps extends Omit<KeyContext, 'onMenu'> {
  /**
   * All paths that messages take through the design, from publisher to reader. The paths through the selected or
   * hovered item are highlighted. `null` turns that highlighting off.
   */
  routes: readonly Route[] | null;
  /** The parts to highlight. If set, it overrides the highlight from `routes`. */
  emphasis: Emphasis | null;
  drag: LineDrag | null;
  layOutWith: (positions: Positions) => Drawing;
  /** Notes and figures, positioned in the coordinates of the drawing. */
  children: ReactNode;
}

const NODE_TYPES = { card: CardNode };
const NO_ATTRIBUTION = { hideAttribution: true };
/** The middle button pans, because the left one draws the selection rectangle. */
const PAN_BUTTONS = [1];
/**
 * How long the pointer must rest before it highlights an item, so that merely passing over the map highlights nothing.
 */
const REST_MS = 120;

/**
 * The editable system map. React Flow handles panning, zooming and dragging. The layout and the shapes are the same as
 * in the exported map.
 */
export function SystemCanvas({ routes, emphasis: given, drag, layOutWith, children, ...context }: SystemCanvasProps) {
  const { scene, selection, isReadOnly = false, onOpen, onMove } = context;
  const flow = useReactFlow();
  const root = useRef<HTMLDivElement>(null);
  const naming = useCanvas((state) => state.naming);
  const [menu, setMenu] = useState<{ kind: 'line' | 'context'; at: Point } | null>(null);
  const [rested, point] = useRested();
  const current = selection.items.at(-1);
  const isDragging = drag !== null;
  const emphasis = useMemo(() => {
    if (given || routes === null || isDragging) return given;
    const lit = selection.items.length > 0 ? selection.items : scene.items.filter(({ key }) => key === rested);
    return lit.length === 0 ? null : emphasisOn(routes, lit.flatMap(routeElementsOf));
  }, [given, routes, isDragging, selection, scene, rested]);
  const cards = useCardNodes({
    drawing: scene.drawing,
    chosen: selection.items,
    emphasis,
    isReadOnly,
    layOutWith,
    onMove,
  });
  useKeepInView(current, root);
  useEffect(() => {
    if (takeFocusRequest()) root.current?.focus({ preventScroll: true });
  }, []);

  const focus = () => root.current?.focus({ preventScroll: true });
  const menuBelow = (kind: 'line' | 'context', item: Item | undefined) => {
    const head = item ? scene.headOf(item) : { x: 16, y: 36, height: 0 };
    setMenu({ kind, at: flow.flowToScreenPosition({ x: head.x, y: head.y + head.height }) });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.target !== event.currentTarget) return;
    const cancel = () => useCanvas.setState({ source: null });
    const run = drag
      ? event.key === 'Escape' && cancel
      : commandOfKey(event, { ...context, onMenu: (kind) => menuBelow(kind, current) });
    if (!run) return;
    event.preventDefault();
    event.stopPropagation();
    run();
  };
  const onClick = (event: MouseEvent) => {
    const key = keyAt(event);
    if (key === null) return;
    const selected = [...selection.items, ...selection.links].map((part) => part.key);
    const kept = event.shiftKey || event.ctrlKey || event.metaKey ? selected : [];
    select(kept.includes(key) ? kept.filter((other) => other !== key) : [...kept, key]);
    focus();
  };
  const onContextMenu = (event: MouseEvent) => {
    if (isReadOnly || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    const key = keyAt(event);
    if (!selection.items.some((item) => item.key === key)) select(key === null ? [] : [key]);
    setMenu({ kind: 'context', at: { x: event.clientX, y: event.clientY } });
  };
  const onConnectEnd: OnConnectEnd = (event) => {
    const { clientX: x = 0, clientY: y = 0 } = 'changedTouches' in event ? (event.changedTouches[0] ?? {}) : event;
    const { source } = useCanvas.getState();
    useCanvas.setState({ source: null });
    if (source === null || !root.current?.contains(document.elementFromPoint(x, y))) return;
    const drop = latestDrag.current?.dropAt(flow.screenToFlowPosition({ x, y }));
    if (drop) perform(drop.outcome, { asksName: drop.target === null });
  };
  // Keep the current drag in a ref, because React Flow keeps calling the handlers that it had when the drag began.
  const latestDrag = useRef(drag);
  useEffect(() => {
    latestDrag.current = drag;
  }, [drag]);

  return (
    <>
      <ReactFlow
        ref={root}
        className={styles.canvas}
        aria-label="System map"
        aria-activedescendant={current && domIdOf(current.key)}
        tabIndex={0}
        {...cards.props}
        nodeTypes={NODE_TYPES}
        proOptions={NO_ATTRIBUTION}
        minZoom={MIN_ZOOM}
        maxZoom={MAX_ZOOM}
        panOnScroll
        panOnDrag={PAN_BUTTONS}
        selectionOnDrag
        selectionMode={SelectionMode.Partial}
        selectNodesOnDrag={false}
        nodeDragThreshold={5}
        zoomOnDoubleClick={false}
        autoPanOnNodeDrag={false}
        autoPanOnConnect={false}
        connectOnClick={false}
        connectionLineComponent={NoLine}
        // Turn off React Flow's keyboard handling. The canvas handles keys itself, so that they can also select the
        // rows of a card.
        disableKeyboardA11y
        nodesFocusable={false}
        deleteKeyCode={null}
        selectionKeyCode={null}
        onConnectStart={(_, { handleId }) => {
          useCanvas.setState({ source: handleId, refusal: null });
          focus();
        }}
        onConnectEnd={onConnectEnd}
        onPaneClick={() => select([])}
        onKeyDown={onKeyDown}
        onClick={onClick}
        onContextMenu={onContextMenu}
        onDoubleClick={(event) => {
          const item = scene.item(keyAt(event) ?? '');
          if (item) onOpen(item);
        }}
        onPointerMove={(event) => routes !== null && event.buttons === 0 && point(keyAt(event))}
        onPointerLeave={() => point(null)}
      >
        <ViewportPortal>
          <CanvasLines drawing={cards.shown} emphasis={emphasis} chosen={selection.links} />
          {cards.shown === scene.drawing && children}
          {drag && <DragHints scene={scene} drag={drag} />}
          {naming && <NameField key={naming} scene={scene} element={naming} onDone={focus} />}
        </ViewportPortal>
      </ReactFlow>
      {menu && (
        <FloatingMenu
          key={menu.kind}
          label={menu.kind === 'line' ? `Draw a line from ${current?.label}` : 'Edit the drawing'}
          groups={
            menu.kind === 'line' && current
              ? lineMenu(scene, current)
              : contextMenu(scene, selection, () => menuBelow('line', current))
          }
          at={menu.at}
          onClose={() => setMenu((open) => (open === menu ? null : open))}
        />
      )}
    </>
  );
}

/** Hides React Flow's own connection line, because `DragHints` draws the dragged line. */
function NoLine(): null {
  return null;
}

function keyAt({ target }: { target: EventTarget }): string | null {
  return (target as Element).closest('[data-key]')?.getAttribute('data-key') ?? null;
}

/**
 * Returns the key of the item on which the pointer has rested for `REST_MS`, and a setter for the key under the
 * pointer.
 */
function useRested(): [rested: string | null, point: (key: string | null) => void] {
  const [pointed, setPointed] = useState<string | null>(null);
  const [rested, setRested] = useState<string | null>(null);
  useEffect(() => {
    const timer = setTimeout(() => setRested(pointed), REST_MS);
    return () => clearTimeout(timer);
  }, [pointed]);
  return [rested, setPointed];
}
