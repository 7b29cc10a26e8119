import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
} from 'react';
import { useScroll } from '../parts/use-scroll.ts';
import { chainOf } from './chain-of.ts';
import styles from './DesignMap.module.css';
import type { Lane, RowFacts } from './map-facts.ts';
import { moveOnMap } from './map-keys.ts';
import { middleOf, tokensInRows, type MapLayout, type Placed } from './map-layout.ts';
import { measuresOf, type MapMeasures } from './map-measures.ts';
import { MapHead } from './MapHead.tsx';
import { MapLines } from './MapLines.tsx';
import { MapRow } from './MapRow.tsx';

export interface DesignMapProps {
  layout: MapLayout;
  lanes: readonly Lane[];
  rowHeight: number;
  factsOf: (at: Placed) => RowFacts;
  /** Returns the label for the type of a placeholder token, such as "enum 3". `null` for a literal token. */
  typeOf: (token: string) => string | null;
  /** The path of the selected token; `null` for none. */
  selected: string | null;
  /** The paths of the tokens that are selected in addition to `selected`. */
  also: ReadonlySet<string>;
  /** Tokens that the search found. */
  found: ReadonlySet<string> | null;
  /** The path of the token that is being renamed, and the input element to show for it. */
  editing: { path: string; field: ReactNode } | null;
  showsRate: boolean;
  onSelect: (path: string, how: 'one' | 'toggle' | 'range') => void;
  onFold: (path: string, fold: boolean) => void;
  /** Receives the keys that the map does not handle itself. */
  onKey: (event: KeyboardEvent<HTMLElement>, at: Placed) => void;
  onDrop: (path: string, onto: string, copy: boolean) => void;
  onStream: (name: string) => void;
  onMenu: (path: string, where: { x: number; y: number }) => void;
  empty?: ReactNode;
}

const OVERSCAN = 4;

/**
 * The subject map: draws the design's subjects as a tree from left to right, one row for each, with their declared
 * durability and the streams that store them. Draws only the visible part. It is an ARIA treegrid with one tab stop.
 */
export function DesignMap(props: DesignMapProps) {
  const { layout, lanes, rowHeight, selected, also, found, editing, onSelect, onFold } = props;
  const scroller = useRef<HTMLDivElement>(null);
  const { top, height, width } = useScroll(scroller);
  // Memoize the column sizes, because a new object would render all rows again.
  const measures = useMemo(
    () =>
      measuresOf(
        layout,
        lanes.map(({ stream }) => stream),
        width,
        props.showsRate,
      ),
    [layout, lanes, width, props.showsRate],
  );
  const view = { top, bottom: top + Math.max(rowHeight, height - measures.head) };
  const first = Math.max(0, Math.floor(view.top / rowHeight) - OVERSCAN);
  const last = Math.min(layout.rows.length - 1, Math.ceil(view.bottom / rowHeight) + OVERSCAN);
  const current = (selected === null ? undefined : layout.at(selected)) ?? layout.placed[0];
  const shown = withTabStop(tokensInRows(layout, first, last), current);
  const on = new Set(selected === null || !current ? [] : chainOf(current.node).map((node) => node.path));
  const facts = new Map<number, RowFacts>();
  const factsAt = (row: number) => {
    const at = layout.rows[row];
    if (!at) return undefined;
    const known = facts.get(row) ?? props.factsOf(at);
    facts.set(row, known);
    return known;
  };

  useKeepInView(scroller, current, rowHeight, measures);
  /** The path of the token to focus once it is rendered as selected. */
  const wantsFocus = useRef<string | null>(null);
  useEffect(() => {
    if (!current || wantsFocus.current !== current.node.path) return;
    const row = rowElement(scroller.current, current.index);
    if (!row) return;
    wantsFocus.current = null;
    row.focus({ preventScroll: true });
  });

  const goTo = (at: Placed, how: 'one' | 'range' = 'one') => {
    wantsFocus.current = at.node.path;
    onSelect(at.node.path, how);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (!current || isField(event.target)) return;
    const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
    if (isPlain && event.shiftKey && (event.key === 'ArrowLeft' || event.key === 'ArrowRight')) {
      event.preventDefault();
      if (current.childCount > 0) onFold(current.node.path, event.key === 'ArrowLeft');
      return;
    }
    const page = Math.max(1, Math.floor((height - measures.head) / rowHeight) - 1);
    const move = isPlain ? moveOnMap(layout, current, event.key, page) : null;
    if (move) {
      event.preventDefault();
      if ('to' in move) goTo(move.to, event.shiftKey ? 'range' : 'one');
      else onFold('fold' in move ? move.fold.node.path : move.unfold.node.path, 'fold' in move);
      return;
    }
    props.onKey(event, current);
  };
  const onClick = (event: MouseEvent<HTMLElement>) => {
    const stream = event.target instanceof Element ? event.target.closest<HTMLElement>('[data-stream]') : null;
    if (stream?.dataset['stream']) props.onStream(stream.dataset['stream']);
    const path = pathAt(event.target);
    if (path === null || isField(event.target)) return;
    if (event.target instanceof Element && event.target.closest('[data-fold]')) {
      onFold(path, false);
      return;
    }
    onSelect(path, event.shiftKey ? 'range' : event.ctrlKey || event.metaKey ? 'toggle' : 'one');
  };

  const drag = useRef<string | null>(null);
  return (
    <div
      className={styles.scroll}
      ref={scroller}
      role="treegrid"
      tabIndex={-1}
      aria-label="Map of subjects"
      aria-multiselectable="true"
      aria-rowcount={layout.placed.length + 1}
      onKeyDown={onKeyDown}
      onClick={onClick}
      onDoubleClick={(event) => {
        const path = pathAt(event.target);
        const at = path === null ? undefined : layout.at(path);
        if (at && at.childCount > 0) onFold(at.node.path, !at.isFolded);
      }}
      onContextMenu={(event) => {
        const path = pathAt(event.target);
        if (path === null) return;
        event.preventDefault();
        onSelect(path, 'one');
        props.onMenu(path, { x: event.clientX, y: event.clientY });
      }}
      onDragStart={(event) => {
        drag.current = pathAt(event.target);
        event.dataTransfer.effectAllowed = 'copyMove';
        event.dataTransfer.setData('text/plain', drag.current ?? '');
      }}
      onDragOver={(event) => {
        const onto = pathAt(event.target);
        if (drag.current === null || onto === null || onto === drag.current) return;
        if (onto.startsWith(`${drag.current}.`)) return;
        event.preventDefault();
        event.dataTransfer.dropEffect = event.ctrlKey || event.altKey ? 'copy' : 'move';
      }}
      onDrop={(event) => {
        const onto = pathAt(event.target);
        if (drag.current === null || onto === null) return;
        event.preventDefault();
        props.onDrop(drag.current, onto, event.ctrlKey || event.altKey);
        drag.current = null;
      }}
    >
      <MapHead lanes={lanes} measures={measures} showsRate={props.showsRate} />
      {layout.rows.length === 0 && props.empty}
      <div
        role="rowgroup"
        className={styles.canvas}
        style={{ height: layout.rows.length * rowHeight, width: measures.total }}
      >
        <MapLines
          layout={layout}
          shown={shown}
          rowHeight={rowHeight}
          view={view}
          on={on}
          lanes={lanes.length}
          measures={measures}
          rows={[first, last]}
        />
        {shown.map((at) => (
          <MapRow
            key={at.node.path}
            at={at}
            layout={layout}
            lanes={lanes}
            measures={measures}
            rowHeight={rowHeight}
            middle={middleOf(at, rowHeight, view)}
            facts={at.hasRow ? factsAt(at.firstRow) : undefined}
            above={at.hasRow ? factsAt(at.firstRow - 1) : undefined}
            below={at.hasRow ? factsAt(at.firstRow + 1) : undefined}
            type={props.typeOf(at.node.token.text)}
            isSelected={at.node.path === selected}
            isAlso={also.has(at.node.path)}
            isOn={on.has(at.node.path)}
            isFound={found?.has(at.node.path) ?? false}
            isTabStop={at === current}
            showsRate={props.showsRate}
            field={editing?.path === at.node.path ? editing.field : null}
          />
        ))}
      </div>
    </div>
  );
}

/**
 * Adds `current`, the token that takes the keyboard focus, to the tokens to render. It must stay in the DOM even when
 * it is scrolled out of view.
 */
function withTabStop(shown: Placed[], current: Placed | undefined): Placed[] {
  if (!current || shown.includes(current)) return shown;
  return current.index < (shown[0]?.index ?? 0) ? [current, ...shown] : [...shown, current];
}

/** Scrolls the selected token into view, but only when the selection changes. */
function useKeepInView(
  scroller: { current: HTMLDivElement | null },
  current: Placed | undefined,
  rowHeight: number,
  measures: MapMeasures,
): void {
  const path = current?.node.path;
  const row = current?.firstRow ?? 0;
  const rows = current?.hasRow ? 1 : (current?.rowCount ?? 1);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (!element || path === undefined) return;
    const availableHeight = element.clientHeight - measures.head;
    const top = row * rowHeight;
    const bottom = Math.min(top + availableHeight, (row + rows) * rowHeight);
    const isInView = top >= element.scrollTop && bottom <= element.scrollTop + availableHeight;
    const touches =
      rows > 1 && (row + rows) * rowHeight > element.scrollTop && top < element.scrollTop + availableHeight;
    if (isInView || touches) return;
    element.scrollTo({ top: top < element.scrollTop ? top - rowHeight : bottom - availableHeight + rowHeight });
  }, [scroller, path, row, rows, rowHeight, measures.head]);
}

function rowElement(root: HTMLElement | null, index: number): HTMLElement | null {
  return root?.querySelector<HTMLElement>(`[data-index="${index}"]`) ?? null;
}

function pathAt(target: EventTarget | null): string | null {
  return target instanceof Element ? (target.closest<HTMLElement>('[data-path]')?.dataset['path'] ?? null) : null;
}

function isField(target: EventTarget | null): boolean {
  return target instanceof HTMLInputElement;
}
