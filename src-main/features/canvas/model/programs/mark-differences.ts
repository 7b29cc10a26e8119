import { lineKey, type Drawing, type Item, type Link } from '#features/design/model/system/drawing.ts';
import { boxesOf } from '#features/design/model/wiring/boxes.ts';
import type { Canvas, Line } from '#features/design/model/wiring/offer.ts';
import type { ProgramComparison } from '#features/rollout/model/programs/compare-programs.ts';
import { lineOfUse, type Use } from '#features/rollout/model/programs/uses.ts';

/** Marks in a drawing of a design and its programs what only runs, and what only the design has. */
export function withDifferences(
  drawing: Drawing,
  canvas: Canvas,
  { unplanned, unseen }: Pick<ProgramComparison, 'unplanned' | 'unseen'>,
): Drawing {
  const isAmong = (uses: readonly Use[]) => {
    const keys = new Set(uses.map((use) => lineKey(lineOfUse(use))));
    return (line: Line | undefined): boolean => line !== undefined && keys.has(lineKey(line));
  };
  const [isUnplanned, isUnseen] = [isAmong(unplanned), isAmong(unseen)];
  const boxes = boxesOf(canvas);
  const isNew = ({ holds }: Item): boolean =>
    holds.some((element) => (boxes.get(element) ?? boxes.input(element)) === null);
  const isNeverUsed = ({ lines, metered = [] }: Link): boolean => {
    const ends = lines.filter(({ to }) => to.startsWith('service '));
    return metered.every(isUnseen) || (ends.length > 0 && ends.every(isUnseen));
  };
  return {
    ...drawing,
    cards: drawing.cards.map((card) => ({
      ...card,
      isUnplanned: isNew(card),
      parts: card.parts.map((part) => ({
        ...part,
        isUnplanned: isNew(part) || isUnplanned(part.line),
        isUnseen: isUnseen(part.line),
      })),
    })),
    links: drawing.links.map((link) => {
      const isNewLink = link.lines.some(isUnplanned);
      return { ...link, isUnplanned: isNewLink, isUnseen: !isNewLink && isNeverUsed(link) };
    }),
  };
}
