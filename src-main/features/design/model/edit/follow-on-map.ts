import type { Design, MapArrangement } from '../document.ts';
import { withPatch } from './items.ts';

/**
 * Renames elements in `design.map`, which holds the positions and groups of the boxes. `follow` returns an element's
 * new id, or `null` to remove the element.
 */
export function followOnMap(design: Design, follow: (element: string) => string | null): Design {
  const { map } = design;
  if (!map) return design;
  const places = Object.entries(map.places ?? {}).flatMap(([key, position]) => {
    // A box has a place in each layout, and a service one in both columns. The prefix of the key says which.
    const [, layout = '', side = 'service '] = /^(flow )?(publisher |reader )?/.exec(key) ?? [];
    const next = follow(key.slice(layout.length).replace(/^(?:publisher|reader) /, 'service '));
    return next === null ? [] : [[layout + next.replace(/^service /, side), position] as const];
  });
  const groups = Object.entries(map.groups ?? {})
    .map(([name, members]) => [name, members.flatMap((member) => follow(member) ?? [])] as const)
    .filter(([, members]) => members.length > 0);
  const next: MapArrangement = withPatch(map, {
    places: places.length === 0 ? undefined : Object.fromEntries(places),
    groups: groups.length === 0 ? undefined : Object.fromEntries(groups),
  });
  return withPatch(design, { map: Object.keys(next).length === 0 ? undefined : next });
}
