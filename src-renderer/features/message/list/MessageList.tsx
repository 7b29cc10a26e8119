import {
  useEffect,
  useEffectEvent,
  useId,
  useLayoutEffect,
  type ComponentProps,
  type KeyboardEvent,
  type PointerEvent,
} from 'react';
import { visibleText } from '#basics/text/visible-text.ts';
import { count } from '#renderer/ui/figures.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { ItemLine } from './ItemLine.tsx';
import styles from './MessageList.module.css';
import type { MessageList as List } from './use-message-list.ts';
import { fractionOf, placeItems, seqAtFraction, type PlacedItem } from './view-window.ts';

interface MessageListProps {
  label: string;
  list: List;
  columns: readonly string[];
  withPreview: boolean;
  selected: number | null;
  onSelect: (seq: number) => void;
  onMenu: ComponentProps<typeof ItemLine>['onMenu'];
  /** Called when the user presses Enter on the selected line. */
  onOpen: () => void;
  /** Called with keyboard keys that the surrounding screen handles: G, F and /. Returns whether it handled the key. */
  onKey: (key: string) => boolean;
}

const LINE_PX = 25;
const THUMB_PX = 26;

/**
 * Lists the messages of a stream of any size. Only the lines in view are rendered, and the scrollbar shows the position
 * in the whole stream.
 * The list is an ARIA grid with one tab stop (`aria-activedescendant`). The arrow keys, Page Up, Page Down, Home and
 * End move the selection. `aria-rowcount` and `aria-rowindex` count all lines, not only the rendered ones.
 */
export function MessageList({
  label,
  list,
  columns,
  withPreview,
  selected,
  onSelect,
  onMenu,
  onOpen,
  onKey,
}: MessageListProps) {
  const [body, size] = useSize<HTMLDivElement>();
  const id = useId();
  const { setHeight, scrollBy } = list;
  useLayoutEffect(() => {
    if (size.height > 0) setHeight(size.height);
  }, [size.height, setHeight]);
  const turn = useEffectEvent((event: WheelEvent) => {
    scrollBy(event.deltaY * (event.deltaMode === 1 ? LINE_PX : event.deltaMode === 2 ? size.height : 1));
  });
  useEffect(() => {
    const element = body.current;
    if (!element) return undefined;
    // Use a native listener, because React's wheel listener is passive and the surrounding page would scroll as well.
    const onWheel = (event: WheelEvent) => {
      if (event.ctrlKey) return;
      event.preventDefault();
      turn(event);
    };
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [body]);

  const placed = placeItems(list.source, list.order, list.anchor, size.height);
  const lines = Math.max(1, Math.floor(size.height / LINE_PX) - 1);
  const step = (by: number) => {
    const next = list.neighbour(selected, by);
    if (next === null) return;
    onSelect(next);
    list.reveal(next);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const steps: Record<string, number> = { ArrowDown: 1, ArrowUp: -1, PageDown: lines, PageUp: -lines };
    const by = steps[event.key];
    if (by !== undefined) step(by);
    else if (event.key === 'Home' || event.key === 'End') {
      const isNewest = (event.key === 'Home') === (list.order === 'newest');
      onSelect(isNewest ? list.source.last : list.source.first);
      if (isNewest) list.toLast();
      else list.toFirst();
    } else if (event.key === 'Enter' && selected !== null) onOpen();
    else if (!onKey(event.key.toLowerCase())) return;
    event.preventDefault();
  };
  const span = Math.max(0, list.source.last - list.source.first + 1);
  const tracks = { gridTemplateColumns: tracksOf(columns.length, withPreview) };
  const minWidth = leastWidth(columns.length, withPreview);
  const selectedLine = placed.find(({ item }) => item.kind === 'message' && item.from === selected);
  return (
    <div className={styles.list}>
      <div
        className={styles.grid}
        role="grid"
        aria-label={label}
        aria-rowcount={span + 1}
        aria-activedescendant={selectedLine ? lineId(id, selectedLine) : undefined}
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        <div role="row" aria-rowindex={1} className={styles.head} style={{ ...tracks, minWidth }}>
          <span role="columnheader" aria-sort={list.order === 'newest' ? 'descending' : 'ascending'}>
            Seq
          </span>
          <span role="columnheader">Stored at</span>
          <span role="columnheader">Subject</span>
          {columns.map((path) => (
            <span key={path} role="columnheader" className="mono ellipsis" title={path}>
              {path}
            </span>
          ))}
          {withPreview && <span role="columnheader">Payload</span>}
          <span role="columnheader" className={styles.number}>
            Bytes
          </span>
          <span role="columnheader" className={styles.number}>
            Hdr
          </span>
        </div>
        <div ref={body} id={`${id}-lines`} className={styles.body} style={{ minWidth }} role="rowgroup">
          {placed.map((item) => (
            <ItemLine
              key={item.key}
              id={lineId(id, item)}
              item={item.item}
              top={item.top}
              tracks={tracks.gridTemplateColumns}
              withPreview={withPreview}
              columns={columns.length}
              rowIndex={item.item.from - list.source.first + 2}
              isSelected={item.item.kind === 'message' && item.item.from === selected}
              onSelect={onSelect}
              onMenu={onMenu}
            />
          ))}
        </div>
      </div>
      <Scrollbar list={list} height={size.height} controls={`${id}-lines`} />
    </div>
  );
}

function lineId(id: string, item: PlacedItem): string {
  return `${id}-${item.key.replaceAll(/[^\w-]/g, '_')}`;
}

function tracksOf(columns: number, withPreview: boolean): string {
  const own = Array.from({ length: columns }, () => 'minmax(60px, 1fr)').join(' ');
  return `88px 104px minmax(120px, 2fr) ${own} ${withPreview ? 'minmax(100px, 2fr)' : ''} 56px 40px`;
}

/**
 * Returns the minimum width of the list in px: the smallest column widths that `tracksOf` allows, plus the padding on
 * both sides. With less space, the list scrolls sideways.
 */
function leastWidth(columns: number, withPreview: boolean): number {
  return 88 + 104 + 120 + columns * 60 + (withPreview ? 100 : 0) + 56 + 40 + 30;
}

/**
 * A custom scrollbar that shows the position in the whole stream. It responds to dragging and clicking. Keyboard
 * scrolling is handled by the list.
 */
function Scrollbar({ list, height, controls }: { list: List; height: number; controls: string }) {
  const { source, order, anchor } = list;
  const track = Math.max(0, height - THUMB_PX);
  const fraction = fractionOf(source, order, anchor);
  const goTo = (event: PointerEvent<HTMLDivElement>) => {
    const box = event.currentTarget.getBoundingClientRect();
    // Take the pointer's position as a fraction of the scrollbar's height. Unlike pixels, a fraction is not affected
    // when projector mode scales the page.
    const share = (event.clientY - box.top) / box.height;
    const at = (share * height - THUMB_PX / 2) / Math.max(1, track);
    list.jump(seqAtFraction(source, order, Math.max(0, Math.min(1, at))));
  };
  if (source.last <= source.first) return null;
  return (
    <div
      className={styles.track}
      role="scrollbar"
      aria-controls={controls}
      aria-label="Position in the stream"
      aria-orientation="vertical"
      aria-valuemin={source.first}
      aria-valuemax={source.last}
      aria-valuenow={Math.min(source.last, Math.max(source.first, anchor.seq))}
      aria-valuetext={visibleText(`Sequence ${count(anchor.seq)} of ${count(source.last)}`)}
      tabIndex={-1}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        goTo(event);
      }}
      onPointerMove={(event) => {
        if (event.buttons === 1) goTo(event);
      }}
    >
      <div className={styles.thumb} style={{ transform: `translateY(${fraction * track}px)` }} />
    </div>
  );
}
