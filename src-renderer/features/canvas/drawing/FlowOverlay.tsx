import { useEffect } from 'react';
import { create } from 'zustand';
import { drawFigures, type FlowFigures } from '#features/canvas/model/draw-figures.ts';
import type { Drawing } from '#features/design/model/system/drawing.ts';
import { THEMED } from '#features/design/model/system/palette.ts';
import { shapeElement } from '#renderer/features/design/parts/shape-element.ts';
import styles from './Canvas.module.css';

/** The figures that are on screen, so that a saved picture has them too. */
export const useShownFigures = create<{ figures: FlowFigures | null }>()(() => ({ figures: null }));

/** Draws measured figures on a drawing by flow. They change often, so they are no part of its cards. */
export function FlowOverlay({ drawing, figures }: { drawing: Drawing; figures: FlowFigures }) {
  useEffect(() => {
    useShownFigures.setState({ figures });
    return () => useShownFigures.setState({ figures: null });
  }, [figures]);
  return (
    <svg className={styles.figures} width={drawing.width} height={drawing.height} role="group" aria-label="Measured">
      {drawFigures(drawing, figures, THEMED).map(shapeElement)}
    </svg>
  );
}
