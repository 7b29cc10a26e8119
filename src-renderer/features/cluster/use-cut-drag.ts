import { useEffect, useState, type PointerEvent } from 'react';
import type { JoinSnapshot, LinkSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { runAction, useToolsNow } from '#renderer/actions/index.ts';
import { crossedLinks, cutDrawn, cutOf, type Cut } from '#renderer/features/fault/index.ts';
import type { LinkLine, Point } from './topology/boxes.ts';

interface CutDragInput {
  lines: readonly LinkLine[];
  links: readonly LinkSnapshot[];
  joins: readonly JoinSnapshot[];
  /** The names of the nodes, separated by spaces. */
  nodes: string;
  isOff: boolean;
}

interface CutDrag {
  /** The line that the user is drawing; `null` if there is none. */
  drawn: { from: Point; to: Point } | null;
  /** The links that the line crosses. */
  crossed: readonly string[];
  /** The faults to inject when the pointer is released; `null` if there are none. */
  cut: Cut | null;
  handlers: {
    onPointerDown: (event: PointerEvent<HTMLElement>) => void;
    onPointerMove: (event: PointerEvent<HTMLElement>) => void;
    onPointerUp: () => void;
    onPointerCancel: () => void;
  };
}

/** The minimum length of a drag that draws a line, in px. */
const MIN_DRAG_PX = 8;

/** Lets the user draw a line across links to cut them. Esc cancels, and a line that crosses no link does nothing. */
export function useCutDrag({ lines, links, joins, nodes, isOff }: CutDragInput): CutDrag {
  const tools = useToolsNow();
  const [line, setLine] = useState<{ from: Point; to: Point } | null>(null);
  const isDrawn = line !== null && Math.hypot(line.to.x - line.from.x, line.to.y - line.from.y) >= MIN_DRAG_PX;
  const crossed = isDrawn ? crossedLinks(line, lines).map(({ id }) => id) : [];
  const cut = cutOf(crossed, links, nodes.split(' '), joins);

  const isDrawing = line !== null;
  useEffect(() => {
    if (!isDrawing) return undefined;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      setLine(null);
    };
    addEventListener('keydown', onKey, { capture: true });
    return () => removeEventListener('keydown', onKey, { capture: true });
  }, [isDrawing]);

  return {
    drawn: isDrawn ? line : null,
    crossed,
    cut,
    handlers: {
      onPointerDown(event) {
        const isBackground = event.target === event.currentTarget;
        if (isOff || !isBackground || event.button !== 0 || event.pointerType === 'touch') return;
        // Drawing the line must not select text.
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
        const at = pointOn(event);
        setLine({ from: at, to: at });
      },
      onPointerMove(event) {
        const to = pointOn(event);
        setLine((old) => old && { from: old.from, to });
      },
      onPointerUp() {
        setLine(null);
        // A refusal is shown by runAction.
        if (cut) runAction(cutDrawn, cut, tools()).catch(() => {});
      },
      onPointerCancel: () => setLine(null),
    },
  };
}

/**
 * Converts the pointer's position to the topology view's own coordinates, undoing any scaling such as that of projector
 * mode.
 */
function pointOn({ clientX, clientY, currentTarget }: PointerEvent<HTMLElement>): Point {
  const box = currentTarget.getBoundingClientRect();
  const scale = box.width / Math.max(1, currentTarget.offsetWidth);
  return { x: (clientX - box.left) / scale, y: (clientY - box.top) / scale };
}
