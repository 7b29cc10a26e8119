import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { unwritable, writeWhole } from '#basics/node/files/index.ts';
import type { Call } from './call.ts';

/**
 * Saves an SVG chart, and adds a link to it to the tool's result. Returns the file's path, for MCP clients that show no
 * pictures. A later chart of this name replaces the file. If the file cannot be written, returns the reason instead of
 * throwing, so that the tool's result is not lost.
 *
 * The chart is linked and not embedded, because language models refuse SVG images, and some clients then lose the
 * conversation.
 */
export async function saveChart(call: Call, name: string, svg: string): Promise<string> {
  const folder = join(call.session.cli.workspaceDir, 'pictures');
  const file = join(folder, `${name}.svg`);
  try {
    await mkdir(folder, { recursive: true });
    writeWhole(file, svg);
  } catch (cause) {
    return unwritable(file, cause).message;
  }
  const link = { uri: pathToFileURL(file).href, name: `${name}.svg`, mimeType: 'image/svg+xml' };
  // An older client would refuse the whole result because of the link, so it gets only the path.
  if (call.knowsResourceLinks)
    call.pictures.push({ type: 'resource_link', ...link, annotations: { audience: ['user'] } });
  return file;
}
