import { DESIGNS_PATH } from '#renderer/features/design/designer-path.ts';
import { partsOf } from '#renderer/state/route.ts';

/** The Designer's tabs about the subjects on the running servers, shown next to the list of designs. */
export const TABS = [
  { id: 'traffic', label: 'Traffic' },
  { id: 'rename', label: 'Rename' },
  { id: 'history', label: 'Applied' },
  { id: 'environments', label: 'Environments' },
] as const;
export type NamespaceTab = (typeof TABS)[number]['id'];

export function pathOfTab(tab: NamespaceTab, ...more: string[]): string {
  return ['/namespace', tab, ...more.map(encodeURIComponent)].join('/');
}

/**
 * Returns the links for the Designer's tab bar: the list of designs, then the `TABS`. `current` is `null` while the
 * list of designs is shown.
 */
export function tabLinks(current: NamespaceTab | null) {
  return [
    { to: DESIGNS_PATH, label: 'Designs', isCurrent: current === null },
    ...TABS.map(({ id, label }) => ({ to: pathOfTab(id), label, isCurrent: id === current })),
  ];
}

/**
 * Parses a path into its tab and the remaining parts, such as the two names in
 * `/namespace/rename/orders.>/shop.order.>`. `null` for paths of designs.
 */
export function tabIn(path: string): { tab: NamespaceTab; rest: string[] } | null {
  const [first, id, ...rest] = partsOf(path);
  const tab = TABS.find((item) => item.id === id)?.id;
  return first === 'namespace' ? { tab: tab ?? 'traffic', rest } : null;
}
