import { assetsNamedIn, kindOfKey, type NamedAsset } from '../../remarks/named-assets.ts';
import { ImportSource } from '../../source/source.ts';
import type { Kind } from '../../values/field-names.ts';
import { columnKey } from '../table/column-uses.ts';
import { hasSettingsOf } from '../table/setting-titles.ts';
import { markdownTables, plainCell, type TextTable } from '../table/table-text.ts';
import type { Block } from './blocks.ts';
import { SETTING, settingIn, settingLines } from './sections.ts';

/** The streams and consumers that a page names: after a key such as `Consumers:`, or in a list below such a heading. */
export function assetsNamedOnPage(blocks: readonly Block[], source: ImportSource): NamedAsset[] {
  let listed: Kind | null = null;
  const inBlocks = blocks.flatMap((block): NamedAsset[] => {
    if (block.is === 'code' && /^(?:ya?ml|json)$/i.test(block.language))
      return assetsNamedIn(new ImportSource(block.text, source.name)).map((one) => ({
        ...one,
        line: block.line - 1 + (one.line ?? 1),
      }));
    const lines = block.is === 'code' ? settingLines(block) : block.lines;
    if (block.is === 'heading') listed = /s$/i.test(lines[0]?.text ?? '') ? kindOfKey(lines[0]?.text ?? '') : null;
    return lines.flatMap(({ text, line }, at) => {
      const [, key = '', value = ''] = SETTING.exec(text) ?? [];
      const [, marked] =
        (block.is === 'item' && block.depth === 1 && at === 0 && /^(?:\*\*|`)+(?:[\w-]+\/)?([\w-]+)[*`:]/.exec(text)) ||
        [];
      const kind = key.split(' ').length > 3 ? null : kindOfKey(key);
      // Plain words after such a key can be a sentence.
      const names = block.is === 'code' ? [value] : Array.from(value.matchAll(/`([^`]+)`/g), ([, name = '']) => name);
      if (kind !== null) return names.map((name) => ({ kind, name, line }));
      return listed !== null && marked !== undefined && settingIn({ text, line, codes: [] }) === null
        ? { kind: listed, name: marked, line }
        : [];
    });
  });
  return [...inBlocks, ...markdownTables(source.text).flatMap(consumersIn)];
}

/** The consumers in a table that has their settings. */
function consumersIn({ heads, rows }: TextTable): NamedAsset[] {
  const at = heads.findLastIndex((head) => kindOfKey(plainCell(head)) === 'consumer');
  if (at < 0 || !hasSettingsOf('consumer', heads.map(columnKey))) return [];
  return rows.map(({ cells, line }) => ({ kind: 'consumer', name: plainCell(cells[at] ?? ''), line }));
}
