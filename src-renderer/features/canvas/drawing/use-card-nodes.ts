import type { OnNodesChange } from '@xyflow/react';
import { useMemo, useRef, useState } from 'react';
import { positionAfter } from '#features/canvas/model/arrange.ts';
import type { Emphasis } from '#features/design/model/system/draw.ts';
import {
  placeKeyOf,
  type Card,
  type Drawing,
  type Item,
  type Positions,
} from '#features/design/model/system/drawing.ts';
import { select } from './canvas-state.ts';
import { nodeOf, type CardNodeType } from './CardNode.tsx';

interface CardNodesOptions {
  drawing: Drawing;
  chosen: readonly Item[];
  emphasis: Emphasis | null;
  isReadOnly: boolean;
  /** Lays the system out again with these cards moved. */
  layOutWith: (positions: Positions) => Drawing;
  onMove: ((card: Card, position: number[]) => void) | null;
}

/**
 * Turns the cards of a drawing into React Flow nodes, so that the user can drag them and select them with a rectangle.
 * Returns the props for React Flow, and the drawing with the dragged card at its current position.
 */
export function useCardNodes({ drawing, chosen, emphasis, isReadOnly, layOutWith, onMove }: CardNodesOptions) {
  const [held, setHeld] = useState<{ card: Card; position: number[] } | null>(null);
  /** The cards inside the selection rectangle; `null` while no rectangle is being drawn. */
  const [framed, setFramed] = useState<ReadonlySet<string> | null>(null);
  const isFraming = useRef(false);
  const shown = useMemo(
    () => (held ? layOutWith({ [placeKeyOf(held.card)]: held.position }) : drawing),
    [held, layOutWith, drawing],
  );
  const resting = useMemo(() => {
    const keys = new Set([...chosen.map((item) => item.key), ...(framed ?? [])]);
    return drawing.cards.map((card) => ({
      ...nodeOf({ card, chosen: keys, emphasis, isReadOnly }),
      selected: framed?.has(card.key) === true,
    }));
  }, [drawing, chosen, framed, emphasis, isReadOnly]);
  // During a drag the nodes keep their data, so that their shapes are not drawn again.
  const nodes = useMemo(() => {
    if (shown === drawing) return resting;
    const moved = new Map(shown.cards.map(({ key, x, y }) => [key, { x, y }]));
    return resting.map((node) => ({ ...node, position: moved.get(node.id) ?? node.position }));
  }, [resting, shown, drawing]);

  const onNodesChange: OnNodesChange<CardNodeType> = (changes) => {
    for (const change of changes) {
      if (change.type === 'select' && isFraming.current) {
        const { id, selected } = change;
        setFramed((before) => new Set([...(before ?? [])].filter((key) => key !== id).concat(selected ? [id] : [])));
      }
      if (change.type !== 'position' || !change.position) continue;
      const card = drawing.cards.find(({ key }) => key === change.id);
      if (!card) continue;
      const position = positionAfter(card, drawing, change.position.x - card.x, change.position.y - card.y);
      setHeld(change.dragging ? { card, position } : null);
      if (!change.dragging) onMove?.(card, position);
    }
  };
  const onSelectionStart = () => {
    isFraming.current = true;
  };
  const onSelectionEnd = () => {
    isFraming.current = false;
    select([...(framed ?? [])]);
    setFramed(null);
  };
  return { shown, props: { nodes, onNodesChange, onSelectionStart, onSelectionEnd, nodesDraggable: onMove !== null } };
}
