import { isServerField, type Design } from '../document.ts';
import { IN_ASYNCAPI, OWN_PARTS } from '../export/asyncapi.ts';
import { readDesign } from '../text/read-design.ts';
import { bareDurations, doubtfulDurations } from './config-doubts.ts';
import { fieldNamed, type Kind } from './field-names.ts';
import { fields, items, type Fields } from './imported-design.ts';
import { assumed, assumedNanoseconds, leftOut, type Remark } from './remark.ts';
import type { LineOf } from './unused-fields.ts';
import { readWritten } from './written-config.ts';

/** Reads the parts of a design that Jetlab's export puts under `x-jetlab`. A person may have edited them since. */
export function readOwnParts(root: Fields, lineOf: LineOf): { design: Design; remarks: Remark[] } {
  const own = fields(root[OWN_PARTS]);
  const { design, issues } = readDesign(own);
  const remarks = [
    ...issues.map(({ path, text }) => leftOut(`${OWN_PARTS}: ${text}.`, lineOf(own, String(path[0])))),
    ...Object.keys(own)
      .filter((key) => IN_ASYNCAPI.has(key) && key !== 'version')
      .map((key) => leftOut(`The fields of AsyncAPI go before ${OWN_PARTS}.${key}.`, lineOf(own, key))),
    ...(['stream', 'consumer'] as const).flatMap((kind) =>
      items(own[`${kind}s`]).flatMap((item) => doubtsOfItem(kind, fields(item), lineOf)),
    ),
  ];
  return { design, remarks };
}

function doubtsOfItem(kind: Kind, item: Fields, lineOf: LineOf): Remark[] {
  const name = String(item['durable_name'] ?? item['name']);
  return [item, ...Object.values(fields(item['environments'])).map(fields)].flatMap((config) =>
    Object.entries(config).flatMap(([key, value]) => {
      if (!isServerField(key) || key === 'stream' || key === 'filter_subject') return [];
      if (fieldNamed(kind, key) !== key)
        return assumed(`${key} of ${name} is no field of a ${kind} that Jetlab knows.`, lineOf(config, key));
      return mayBeOtherUnit(kind, { [key]: value }) ? assumedNanoseconds(key, name, lineOf(config, key)) : [];
    }),
  );
}

/** Whether a field has a duration that an import of JSON would doubt or refuse as nanoseconds. */
function mayBeOtherUnit(kind: Kind, field: Fields): boolean {
  if (bareDurations(kind, field).length === 0) return false;
  return doubtfulDurations(kind, field).length + readWritten(kind, field, 'program').problems.length > 0;
}
