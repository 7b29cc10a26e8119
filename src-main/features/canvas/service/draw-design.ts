import { commandError } from '#basics/errors/command-errors.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { Design } from '#features/design/model/document.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { printChanged } from '#features/design/model/text/keep-lines.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import type { Line } from '#features/design/model/wiring/offer.ts';
import type { DesignFiles } from '#features/design/service/design-files.ts';
import { linesOf } from '../model/gesture/lines.ts';
import type { NamedGesture } from '../model/gesture/named-gesture.ts';
import { withGesture } from '../model/gesture/with-gesture.ts';

/**
 * Applies edits made on the canvas (gestures) to a design's file. Changes only the text lines that the edits affect.
 *
 * @throws JetlabError `not-allowed` if the text has errors or a gesture is refused
 */
export function drawDesign(files: DesignFiles, id: string, gestures: readonly NamedGesture[], by?: Actor): null {
  const { text, version } = files.read(id);
  const { design, locate } = parseDesign(text);
  if (!design) {
    throw commandError('not-allowed', {
      reason: `The text of ${id} has errors`,
      wayOut: 'Correct them in the Text view.',
    });
  }
  const next = gestures.reduce((before, gesture) => {
    const drawn = withGesture(before, gesture);
    if ('design' in drawn) return drawn.design;
    const { reason, instead } = drawn.refusal;
    throw commandError('not-allowed', {
      reason: reason.replace(/\.$/, ''),
      wayOut: instead ?? 'Change the drawing first.',
    });
  }, design);
  const insert = printChanged({ text, design, locate }, next);
  if (insert !== text) files.save(id, version, { from: 0, remove: text.length, insert }, false, by);
  return null;
}

/** Returns the lines on a design's canvas, and its loss-critical subjects. */
export function drawingOf(design: Design): { lines: Line[]; critical: string[] } {
  return {
    lines: linesOf(systemOf(design)),
    critical: design.subjects.filter(({ durability }) => durability === 'loss-critical').map(({ subject }) => subject),
  };
}
