import { leftOut, type AssetKind } from '#features/design/model/compare/left-out.ts';
import { isChanged, type Config } from '#renderer/features/config/index.ts';
import type { AnyField } from './ConfigValue.tsx';

/** A stream or consumer of the design, and its configuration on the cluster, if it exists there. */
export interface Planned {
  kind: AssetKind;
  item: Config;
  live: Config | null;
}

/** The configuration after an apply: a field that the design leaves out keeps its value on the cluster. */
export function shownConfig({ kind, item, live }: Planned): Config {
  return { ...item, ...(live && leftOut(kind, item, live)) };
}

/**
 * The edit of the design for what the user has entered. An empty value is left out of the file, unless the cluster has
 * another: an apply would keep that.
 */
export function planPatch(fields: readonly AnyField[], planned: Planned, entered: Config): Config {
  const shown = shownConfig(planned);
  const onCluster = shownConfig({ ...planned, item: {} });
  const valueOf = (field: AnyField): unknown => {
    const value = entered[field.name];
    if (!isBlank(field, value)) return value;
    return field.name in onCluster ? (value ?? field.default) : undefined;
  };
  return Object.fromEntries(
    fields
      .filter(({ name }) => name in entered && JSON.stringify(entered[name]) !== JSON.stringify(shown[name]))
      .map((field) => [field.name, valueOf(field)] as const)
      .filter(([name, value]) => value !== planned.item[name]),
  );
}

/**
 * Whether a field should be left out of the design. That is the case if its value is empty (such as '', 0 or `false`)
 * and equals the server's default.
 */
function isBlank(field: AnyField, value: unknown): boolean {
  const isChosen = typeof value === 'number' ? value > 0 : typeof value === 'string' && value !== '';
  return !isChosen && value !== true && !isChanged(field, { [field.name]: value });
}
