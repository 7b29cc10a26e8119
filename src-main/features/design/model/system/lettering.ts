import { round, shortened, type Font } from './drawing.ts';
import type { Palette } from './palette.ts';
import { shape, type Shape } from './shape.ts';

/** The icon paths, on a 16 × 16 grid like the icons of the window. */
export const ICONS = {
  service: 'M2.5 3h11v10h-11zM2.5 6h11',
  stream: 'M2 4h12M2 8h12M2 12h8',
  'KV bucket': 'M2.2 11a2.8 2.8 0 1 0 5.6 0a2.8 2.8 0 1 0-5.6 0M7 9 13.5 2.5M11 5l2.2 2.2',
  'object bucket': 'M8 1.7 13.6 4.8v6.4L8 14.3 2.4 11.2V4.8zM2.6 5 8 8l5.4-3M8 8v6',
  'loss-critical': 'M8 1.6 13.2 3.4v4c0 3.4-2.3 5.7-5.2 6.9-2.9-1.2-5.2-3.5-5.2-6.9v-4zM5.4 7.8l1.9 1.9 3.4-3.7',
  'loss-tolerant': 'M2.2 8a5.8 5.8 0 1 0 11.6 0a5.8 5.8 0 1 0-11.6 0',
  consumer: 'M4 3v5.5h8M9.5 6 12 8.5 9.5 11',
  down: 'M5 1.8h6L14.2 5v6L11 14.2H5L1.8 11V5zM5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6',
  late: 'M8 2 14.5 13.5h-13zM8 6.5v3.2M8 11.4v.2',
};

export interface Type {
  size: number;
  font?: Font;
  weight?: number;
  fill: string;
  anchor?: 'middle' | 'end';
}

/** One line of text with its middle at `y`. */
export function words(
  text: string,
  x: number,
  y: number,
  width: number,
  { size, font = 'ui', weight, fill, anchor }: Type,
  c: Palette,
): Shape {
  const type = { 'font-family': c[`font-${font}`], 'font-size': size, 'font-weight': weight, 'text-anchor': anchor };
  return shape('text', { x: round(x), y: round(y + size * 0.35), fill, ...type }, shortened(text, width, size, font));
}

/** An icon with its middle at `y`. */
export function iconAt(name: keyof typeof ICONS, x: number, y: number, stroke: string): Shape {
  return shape('path', {
    d: ICONS[name],
    transform: `translate(${round(x)} ${round(y - 6.5)}) scale(0.8)`,
    fill: 'none',
    stroke,
    'stroke-width': 1.6,
    'stroke-linejoin': 'round',
    'stroke-dasharray': name === 'loss-tolerant' ? '2.2 2.35' : undefined,
  });
}
