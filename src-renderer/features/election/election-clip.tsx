import { Encoder } from 'modern-gif';
import encoderUrl from 'modern-gif/worker?url';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { svgText } from '#basics/text/svg-text.ts';
import { wrapped } from '#features/election/model/diagram.ts';
import type { SceneNode } from '#features/election/model/scene.ts';
import type { ElectionStep } from '#features/election/model/steps.ts';
import { drawSvg } from '#renderer/ui/save-image.ts';
import { ElectionDrawing } from './ElectionDrawing.tsx';
import { RING } from './ring.ts';

const SIZE = { width: 960, height: 620 };
const EDGE = 40;
const TRAVEL = { frames: 10, frameMs: 60 };
/** How long each step stays in the clip: enough to read its sentence and explanation. */
const READ_MS = 3_500;
/** The style properties that a standalone image needs from the page. */
const STYLE_PROPERTIES = [
  'fill',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linejoin',
  'paint-order',
  'font-family',
  'font-size',
  'font-weight',
  'text-anchor',
] as const;

/** The GIF encoder. It is reused because its worker cannot be terminated. */
let encoder: Encoder | null = null;

/** Renders an election replay as an animated GIF. Each step looks as it does on screen, in the current theme. */
export async function electionClip(
  title: string,
  steps: readonly ElectionStep[],
  scenes: readonly (readonly SceneNode[])[],
): Promise<Blob> {
  const container = document.createElement('div');
  container.style.cssText = `position: fixed; left: -${2 * RING.width}px; width: ${RING.width}px; height: ${RING.height}px`;
  container.inert = true;
  document.body.append(container);
  const root = createRoot(container);
  encoder ??= new Encoder({ ...SIZE, workerUrl: encoderUrl, maxColors: 64 });
  try {
    for (const [i, step] of steps.entries()) {
      flushSync(() => root.render(<ElectionDrawing key={i} step={step} scene={scenes[i] ?? []} travelMs={0} />));
      const drawing = container.querySelector('svg');
      if (!drawing) continue;
      const { picture, dots } = byItself(drawing);
      const segments =
        step.to.length === 0 ? [1] : Array.from({ length: TRAVEL.frames }, (_, at) => at / (TRAVEL.frames - 1));
      for (const segment of segments) {
        for (const { dot, dx, dy } of dots) dot.setAttribute('transform', `translate(${dx * segment} ${dy * segment})`);
        const svg = slide(title, `${i + 1}/${steps.length}`, step, new XMLSerializer().serializeToString(picture));
        const pixels = (await drawSvg(svg, 1)).getContext('2d')?.getImageData(0, 0, SIZE.width, SIZE.height);
        if (pixels) await encoder.encode({ data: pixels.data, delay: segment === 1 ? READ_MS : TRAVEL.frameMs });
      }
    }
  } finally {
    root.unmount();
    container.remove();
  }
  return encoder.flush('blob');
}

/**
 * Returns a copy of the drawing that needs no style sheet, together with the dots that represent messages in transit.
 */
function byItself(drawing: SVGSVGElement) {
  const image = drawing.cloneNode(true) as SVGSVGElement;
  const dots: { dot: Element; dx: number; dy: number }[] = [];
  const copies = [image, ...image.querySelectorAll('*')];
  for (const [i, original] of [drawing, ...drawing.querySelectorAll<SVGElement>('*')].entries()) {
    const copy = copies[i];
    if (!copy) continue;
    const computed = getComputedStyle(original);
    const segment = original.style.getPropertyValue('--dx');
    if (segment)
      dots.push({
        dot: copy,
        dx: Number.parseFloat(segment),
        dy: Number.parseFloat(original.style.getPropertyValue('--dy')),
      });
    copy.removeAttribute('class');
    copy.removeAttribute('style');
    for (const name of STYLE_PROPERTIES) copy.setAttribute(name, computed.getPropertyValue(name));
  }
  return { picture: image, dots };
}

function slide(title: string, count: string, step: ElectionStep, drawing: string): string {
  const computed = getComputedStyle(document.body);
  const of = (name: string): string => svgText(computed.getPropertyValue(name).trim());
  const { width, height } = SIZE;
  const wide = width - 2 * EDGE;
  const tall = (wide * RING.height) / RING.width;
  const sentence = wrapped(step.sentence, 84);
  const why = step.why === null ? [] : wrapped(step.why, 112);
  const text = (x: number, y: number, size: number, colour: string, words: string, more = ''): string =>
    `<text x="${x}" y="${y}" font-size="${size}" fill="${of(colour)}" ${more}>${svgText(words)}</text>`;
  const top = 68 + tall + 32;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="${svgText(computed.fontFamily)}">`,
    `<rect width="${width}" height="${height}" fill="${of('--bg-canvas')}"/>`,
    text(EDGE, 44, 22, '--text-1', title, 'font-weight="600"'),
    text(width - EDGE, 44, 15, '--text-3', count, 'text-anchor="end"'),
    `<svg x="${EDGE}" y="68" width="${wide}" height="${tall}" viewBox="0 0 ${RING.width} ${RING.height}">${drawing}</svg>`,
    ...sentence.map((line, i) => text(EDGE, top + i * 26, 19, '--text-1', line, 'font-weight="500"')),
    ...why.map((line, i) => text(EDGE, top + sentence.length * 26 + i * 20, 15, '--text-2', line)),
    '</svg>',
  ].join('');
}
