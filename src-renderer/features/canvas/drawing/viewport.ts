import { useReactFlow, type Viewport } from '@xyflow/react';
import { useRef, useLayoutEffect, useEffect, useEffectEvent, type RefObject } from 'react';
import { within, type Drawing, type Item, type Size } from '#features/design/model/system/drawing.ts';

export const MIN_ZOOM = 0.2;
export const MAX_ZOOM = 3;
/** A tall drawing by flow is shown no smaller than this at first. */
const READABLE_ZOOM = 0.55;
/** The distance that a selected item keeps from the edge of the canvas. */
const PADDING = 8;

/**
 * Returns the viewport that fits an area of size `content` into the frame. The area is aligned at the top, centred
 * horizontally, and never enlarged.
 */
export function viewportFor(content: Size, frame: Size): Viewport {
  const zoom = within(Math.min(frame.width / content.width, frame.height / content.height), MIN_ZOOM, 1);
  return { x: Math.round((frame.width - content.width * zoom) / 2), y: 0, zoom };
}

/**
 * Fits the drawing into its frame at first, and whenever `view` changes. A drawing by flow is also fitted when it grows,
 * unless the user has zoomed or panned since. Returns the function that fits all of it.
 */
export function useFit(drawing: Drawing, frame: Size, view: unknown, heightBelow = 0): () => void {
  const flow = useReactFlow();
  const fitted = useRef<Viewport | null>(null);
  const show = (height: number): void => {
    const fits = viewportFor({ width: drawing.width, height }, frame);
    // The columns of the other layouts begin at the top. Of a tall flow, its first box must be in sight.
    const room = frame.height - drawing.height * fits.zoom;
    const first = drawing.cards.toSorted((a, b) => a.x - b.x)[0]?.y ?? 0;
    const top = room >= 0 ? room / 2 : within(0.7 * frame.height - first * fits.zoom, room, 0);
    const y = drawing.isFlow ? Math.round(top) : 0;
    fitted.current = { ...fits, y };
    void flow.setViewport(fitted.current);
  };
  const fit = useEffectEvent((isForced: boolean) => {
    const isUntouched = JSON.stringify(flow.getViewport()) === JSON.stringify(fitted.current);
    if (isForced || (drawing.isFlow && isUntouched))
      show(drawing.isFlow ? Math.min(drawing.height, frame.height / READABLE_ZOOM) : frame.height);
  });
  useLayoutEffect(() => fit(true), [frame, view, flow.viewportInitialized]);
  useLayoutEffect(() => fit(false), [drawing.width, drawing.height]);
  return () => show(drawing.height + heightBelow);
}

/** Pans the canvas to bring a newly selected item into view. */
export function useKeepInView(item: Item | undefined, root: RefObject<HTMLElement | null>): void {
  const flow = useReactFlow();
  const reveal = useEffectEvent(() => {
    if (!item || !root.current) return;
    const { x, y, zoom } = flow.getViewport();
    const shift = (start: number, length: number, available: number): number =>
      start < 0 ? PADDING - start : Math.min(0, Math.max(PADDING - start, available - start - length));
    const right = shift(x + item.x * zoom, item.width * zoom, root.current.clientWidth);
    const down = shift(y + item.y * zoom, item.height * zoom, root.current.clientHeight);
    if (right !== 0 || down !== 0) void flow.setViewport({ x: x + right, y: y + down, zoom });
  });
  const key = item?.key;
  useEffect(() => {
    if (key !== undefined) reveal();
  }, [key]);
}
