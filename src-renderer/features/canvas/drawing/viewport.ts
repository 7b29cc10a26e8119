import { useReactFlow, type Viewport } from '@xyflow/react';
import { useEffect, useEffectEvent, type RefObject } from 'react';
import { within, type Item, type Size } from '#features/design/model/system/drawing.ts';

export const MIN_ZOOM = 0.2;
export const MAX_ZOOM = 3;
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
