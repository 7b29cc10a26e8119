import { saveFile } from './save-file.ts';
import { toast } from './toasts.ts';

const MAX_PIXELS = 16_000;

/** Renders an SVG at twice its size and saves it as a PNG file. */
export async function savePng(fileName: string, svg: string): Promise<void> {
  await saveImage(fileName, async () => {
    const canvas = await drawSvg(svg, 2);
    return new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
  });
}

/** Saves the image that `create` returns as a file. */
export async function saveImage(fileName: string, create: () => Promise<Blob | null>): Promise<void> {
  const blob = await create().catch(() => null);
  if (blob) await saveFile(fileName, blob);
  else toast({ tone: 'down', icon: 'error', title: 'Jetlab could not create the picture' });
}

/** Draws an SVG onto a canvas. Rejects if the browser cannot draw it. */
export async function drawSvg(svg: string, scale: number): Promise<HTMLCanvasElement> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = Math.min(MAX_PIXELS, image.naturalWidth * scale);
  canvas.height = Math.min(MAX_PIXELS, image.naturalHeight * scale);
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas;
}
