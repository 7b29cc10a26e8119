import { Handle, Position, type Node, type NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { drawCard, type Emphasis } from '#features/design/model/system/draw.ts';
import type { Card, Item } from '#features/design/model/system/drawing.ts';
import { THEMED } from '#features/design/model/system/palette.ts';
import { shape, type Shape } from '#features/design/model/system/shape.ts';
import { shapeElement } from '#renderer/features/design/parts/shape-element.ts';
import { cx } from '#renderer/ui/cx.ts';
import styles from './Canvas.module.css';
import { elementOf } from './scene.ts';

type CardData = {
  card: Card;
  /** The keys of the selected items of this card. */
  chosen: ReadonlySet<string>;
  emphasis: Emphasis | null;
  isReadOnly: boolean;
};
export type CardNodeType = Node<CardData, 'card'>;

/** The diameter of the area in which a drag starts a line. */
const HANDLE = 18;

/** Converts a card to a React Flow node. It supplies all sizes, so that React Flow need not measure the DOM. */
export function nodeOf(data: CardData): CardNodeType {
  const { key, x, y, width, height } = data.card;
  const handles = handlesOf(data).map(({ item, left, top }) => ({
    id: item.key,
    type: 'source' as const,
    position: Position.Right,
    x: left - HANDLE / 2,
    y: top - HANDLE / 2,
    width: HANDLE,
    height: HANDLE,
  }));
  const domAttributes = { 'aria-roledescription': undefined };
  return {
    id: key,
    type: 'card',
    position: { x, y },
    width,
    height,
    measured: { width, height },
    handles,
    domAttributes,
    data,
  };
}

/** The id of an item's element in the page. */
export function domIdOf(key: string): string {
  return `canvas-${encodeURIComponent(key)}`;
}

/**
 * Draws one card on the canvas, with the same SVG shapes as the exported map. It adds the handles from which the user
 * drags new lines.
 */
export const CardNode = memo(
  function CardNode({ data }: NodeProps<CardNodeType>) {
    const { card, chosen, emphasis } = data;
    const wrap = ({ key, title }: Item, shapes: Shape[]): Shape => {
      const state = { 'aria-label': title, 'aria-pressed': String(chosen.has(key)) };
      return shape('g', { id: domIdOf(key), role: 'button', ...state, 'data-key': key }, shapes);
    };
    return (
      <>
        <svg className={styles.card} viewBox={`${card.x} ${card.y} ${card.width} ${card.height}`} role="presentation">
          {drawCard(card, { palette: THEMED, emphasis, chosen, wrap }).map(shapeElement)}
        </svg>
        {handlesOf(data).map(({ item, left, top, isQuiet }) => (
          <Handle
            key={item.key}
            id={item.key}
            type="source"
            position={Position.Right}
            isConnectableEnd={false}
            title={`Drag a line from ${item.key.startsWith('input ') ? 'the input ' : ''}${item.label}`}
            className={cx(styles.handle, isQuiet && styles.quiet)}
            style={{ left, top, width: HANDLE, height: HANDLE }}
          />
        ))}
      </>
    );
  },
  // Compare only `data`. React Flow also passes the position, which changes in every frame of a drag and is not drawn
  // here.
  (before, now) => before.data === now.data,
);

/**
 * Returns the handles from which the user drags new lines, positioned relative to the card's corner. The card and each
 * of its rows have a handle. Smaller items on the card have one only while they are selected. A handle with `isQuiet`
 * is visible only while the pointer is on the card.
 */
function handlesOf({
  card,
  chosen,
  isReadOnly,
}: CardData): { item: Item; left: number; top: number; isQuiet: boolean }[] {
  if (isReadOnly) return [];
  // By flow, lines leave the rows themselves, and circles on all of them would hide that.
  const isFlow = card.placeKey !== undefined;
  const hasRows = card.parts[0]?.form === 'row';
  const isQuiet =
    (isFlow && (hasRows || card.kind !== 'service')) ||
    card.height < 28 ||
    card.key.startsWith('reader') ||
    (card.kind === 'domain' && hasRows);
  const head = { item: card, left: card.width, top: (hasRows ? card.head.height : card.height) / 2, isQuiet };
  const parts = card.parts
    .filter((part) => part.form === 'row' || chosen.has(part.key))
    .map((part) => ({
      item: part,
      left: part.x + part.width,
      top: part.y + part.height / 2,
      isQuiet: isFlow && !chosen.has(part.key),
    }));
  return [head, ...parts].filter(({ item }) => elementOf(item) !== null);
}
