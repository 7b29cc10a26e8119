import { offersOf, showView } from '#renderer/features/design/designer-offers.tsx';
import type { WindowFeature } from '#renderer/features/feature.ts';
import { DrawButton } from './DrawButton.tsx';
import { ShowOnCanvas } from './ShowOnCanvas.tsx';

/** The feature that draws a design as boxes and lines. */
export const canvas: WindowFeature = {
  offers: [offersOf([showView('system', 'Show the map of the whole system')])],
  slots: { 'steps.draw': DrawButton, 'streams.more': ShowOnCanvas },
};
