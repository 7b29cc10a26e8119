export const VIEWS = [
  'map',
  'table',
  'text',
  'system',
  'audit',
  'streams',
  'isolation',
  'partitions',
  'environments',
  'compare',
] as const;
export type View = (typeof VIEWS)[number];

/** The current route in the Designer. */
export type DesignerRoute = { at: 'list' } | { at: 'design'; id: string; view: View };

/**
 * Parses a Designer path: `/designer`, `/designer/shop` or `/designer/shop/table`. An unknown view falls back to the
 * map.
 */
export function routeOf([, id, view]: readonly string[]): DesignerRoute {
  if (!id) return { at: 'list' };
  return { at: 'design', id, view: VIEWS.find((candidate) => candidate === view) ?? 'map' };
}

export const DESIGNS_PATH = '/designer';
/** The canvas with the programs that run. No design can have this name. */
export const RUNNING_PATH = '/designer/~running';

export function pathOfDesign(id: string, view: View = 'map'): string {
  const path = `/designer/${encodeURIComponent(id)}`;
  return view === 'map' ? path : `${path}/${view}`;
}
