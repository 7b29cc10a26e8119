import { isServerField, type Design } from '#features/design/model/document.ts';
import { IN_ASYNCAPI, OWN_PARTS } from '#features/design/model/export/asyncapi.ts';
import { readDesign } from '#features/design/model/text/read-design.ts';
import { fields, items, type Fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';
import { bareDurations, doubtfulDurations } from '../../values/config-doubts.ts';
import { fieldNamed, type Kind } from '../../values/field-names.ts';
import { readWritten } from '../../values/written-config.ts';

/** Reads the parts of a design that Jetlab's export puts under `x-jetlab`. A person may have edited them since. */
export function readOwnParts(root: Fields, lineOf: LineOf): { design: Design; remarks: Remark[] } {
  const own = fields(root[OWN_PARTS]);
  const { design, issues } = readDesign(own);
  const remarks = [
    ...(own === (root[OWN_PARTS] ?? own) ? [] : [remark('own-parts-no-map', lineOf(root, OWN_PARTS))]),
    ...issues.map(({ kind, path, text }) =>
      remark(kind === 'newer' ? 'own-parts-newer' : 'own-parts-mistake', lineAt(own, path, lineOf), { mistake: text }),
    ),
    ...Object.keys(own)
      .filter((key) => IN_ASYNCAPI.has(key) && key !== 'version')
      .map((key) => remark('own-parts-overruled', lineOf(own, key), { key })),
    ...(['stream', 'consumer'] as const).flatMap((kind) =>
      items(own[`${kind}s`]).flatMap((item) => doubtsOfItem(kind, fields(item), lineOf)),
    ),
  ];
  return { design, remarks };
}

/** The line of a nested field, or of the nearest field above it that the file has. */
function lineAt(holder: unknown, [key, ...rest]: readonly (string | number)[], lineOf: LineOf): number | null {
  if (key === undefined || typeof holder !== 'object' || holder === null) return null;
  return lineAt((holder as Fields)[key], rest, lineOf) ?? lineOf(holder, String(key));
}

function doubtsOfItem(kind: Kind, item: Fields, lineOf: LineOf): Remark[] {
  const name = String(item['durable_name'] ?? item['name']);
  return [item, ...Object.values(fields(item['environments'])).map(fields)].flatMap((config) =>
    Object.entries(config).flatMap(([key, value]) => {
      if (!isServerField(key) || key === 'stream' || key === 'filter_subject') return [];
      const line = lineOf(config, key);
      if (fieldNamed(kind, key) !== key) return remark('design-unknown-field', line, { key, name, kind });
      return mayBeOtherUnit(kind, { [key]: value }) ? remark('nanoseconds', line, { field: key, name }) : [];
    }),
  );
}

/** Whether a field has a duration that an import of JSON would doubt or refuse as nanoseconds. */
function mayBeOtherUnit(kind: Kind, field: Fields): boolean {
  if (bareDurations(kind, field).length === 0) return false;
  return doubtfulDurations(kind, field).length + readWritten(kind, field, 'program').problems.length > 0;
}

const UNITS = { 'x-rate': 'messages per second', 'x-size': 'bytes' };

/** Reports the numbers of a channel that have a unit only in Jetlab's own export. */
export function assumedUnits(channel: Fields, root: Fields, lineOf: LineOf): Remark[] {
  return Object.entries(OWN_PARTS in root ? {} : UNITS)
    .filter(([key]) => typeof channel[key] === 'number')
    .map(([key, unit]) => remark('extension-unit', lineOf(channel, key), { key, unit }));
}
