import { consumerName, emptyDesign, type Design, type DesignList } from '#features/design/model/document.ts';
import type { Change } from '#features/design/model/edit/change.ts';
import { addItem, removeItem } from '#features/design/model/edit/items.ts';
import { withValues, type Configured } from '#features/design/model/environment.ts';
import { streamOfRow, elementsOf, type Environment, type EnvironmentRow } from './environments.ts';

type Row = Pick<EnvironmentRow, 'kind' | 'name'>;

/**
 * Returns a design that contains only the asset of a comparison row, configured as in the environment `from`. Applying
 * this design to another cluster makes the asset there match `from`. The design is empty if `from` lacks the asset.
 */
export function partFor(row: Row, from: NonNullable<Environment>, name: string): Design {
  const part = emptyDesign(name);
  const config = elementsOf(from).find((item) => item.kind === row.kind && item.name === row.name)?.config;
  if (config === undefined) return part;
  const values = Object.fromEntries(
    Object.entries(config).filter(([, value]) => value !== undefined && value !== null),
  );
  const naming = row.kind === 'mapping' ? { subject: row.name } : row.kind === 'role' ? { name: row.name } : {};
  return { ...part, [listOf(row)]: [{ ...naming, ...values }] };
}

/** Returns the key, such as `stream:ORDERS`, to put in an apply's `remove` list to delete this asset. */
export function removalOf(row: Row): string {
  return listOf(row) === 'streams' ? `stream:${streamOfRow(row)}` : `${row.kind}:${row.name}`;
}

interface DesignRepair {
  change: Change;
  /** Whether the change applies to all environments. */
  isCommon: boolean;
}

/**
 * Copies the values of the asset in `part`, a design from `partFor`, into one environment of `design`.
 *
 * @param environment `null` for the common values
 * @param fields the fields that differ
 */
export function repairDesign(
  design: Design,
  environment: string | null,
  row: Row,
  part: Design,
  fields: readonly string[],
): DesignRepair {
  const list = listOf(row);
  const wanted = part[list][0] as Record<string, unknown> | undefined;
  const at = design[list].findIndex(
    (item) => nameOf(list, item) === (list === 'streams' ? streamOfRow(row) : row.name),
  );
  const item = design[list][at];
  if (wanted === undefined) return { change: removeItem(design, list, at), isCommon: true };
  if (item === undefined) return { change: addItem(design, list, wanted as never), isCommon: true };
  const values = Object.fromEntries(fields.map((field) => [field, wanted[field]]));
  const where = list === 'streams' || list === 'consumers' ? environment : null;
  const cleared = where === null && 'filter_subjects' in values ? { filter_subject: undefined } : {};
  const insert = [withValues(item as Configured, where, { ...cleared, ...values })];
  return {
    change: {
      title: `Change ${row.kind} ${row.name}`,
      steps: [{ list, at, remove: 1, insert } as Change['steps'][number]],
    },
    isCommon: where === null,
  };
}

function listOf({ kind }: Row) {
  return kind === 'consumer' ? 'consumers' : kind === 'mapping' ? 'mappings' : kind === 'role' ? 'roles' : 'streams';
}

function nameOf(list: DesignList, item: Record<string, unknown>): unknown {
  if (list === 'consumers') return `${String(item['stream'])}/${consumerName(item as Design['consumers'][number])}`;
  return list === 'mappings' ? item['subject'] : item['name'];
}
