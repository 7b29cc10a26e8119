import { drawFigures } from '#features/canvas/model/draw-figures.ts';
import { wholeSvg, type Emphasis } from '#features/design/model/system/draw.ts';
import type { Drawing } from '#features/design/model/system/drawing.ts';
import { paletteOf } from '#features/design/model/system/palette.ts';
import { shapeText } from '#features/design/model/system/shape.ts';
import { copyText } from '#renderer/ui/copy-text.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { useShownFigures } from '../drawing/FlowOverlay.tsx';

/** The drawing as SVG, in the colours of the window and with its measured figures, but without buttons or selection. */
export function shownSvg(drawing: Drawing, title: string, emphasis: Emphasis | null, rates?: string): string {
  const style = getComputedStyle(document.body);
  const palette = paletteOf((token) => style.getPropertyValue(`--${token}`).trim());
  const { figures } = useShownFigures.getState();
  return shapeText(
    wholeSvg(drawing, title, { palette, emphasis }, rates, figures ? drawFigures(drawing, figures, palette) : []),
  );
}

/** Copies a drawing to the clipboard, and says whether that has worked. */
export async function copySvg(text: string): Promise<void> {
  toast(
    (await copyText(text))
      ? { tone: 'plain', title: 'Copied as SVG' }
      : { tone: 'late', title: 'The browser does not let Jetlab copy' },
  );
}
