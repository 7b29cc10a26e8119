import type { Design, MapArrangement, PlannedService } from '#features/design/model/document.ts';
import type { Change } from '#features/design/model/edit/change.ts';
import { serviceNames } from '#features/design/model/system/consumer-readers.ts';
import { placeKeyOf, round, within, type Card, type Size } from '#features/design/model/system/drawing.ts';
import type { ElementId } from '#features/design/model/system/system.ts';

/**
 * Returns the position of a card (a box on the system map) after moving it `right` and `down` by these pixels. The
 * position is the card's centre in percent of the drawing's width and height, as the design stores it.
 */
export function positionAfter(card: Card, { width, height }: Size, right: number, down: number): number[] {
  const percent = (middle: number, whole: number): number => round(within((middle / whole) * 100, 0, 100));
  return [percent(card.x + card.width / 2 + right, width), percent(card.y + card.height / 2 + down, height)];
}

export function moveCard({ map }: Design, card: Card, position: number[]): Change {
  return arranged(`Move ${card.label}`, { ...map, places: { ...map?.places, [placeKeyOf(card)]: position } });
}

export function forgetPositions({ map }: Design): Change {
  return arranged('Lay out the map again', { ...map, places: {} });
}

/**
 * Returns the edit that moves services and domains of the system map into the group `name`, and out of any other group.
 * If `name` is `null`, the edit only ungroups them.
 */
export function groupElements({ map }: Design, elements: readonly ElementId[], name: string | null): Change {
  const groups = new Map(
    Object.entries(map?.groups ?? {}).map(([group, members]) => [
      group,
      members.filter((member) => !elements.includes(member as ElementId)),
    ]),
  );
  if (name !== null) groups.set(name, [...(groups.get(name) ?? []), ...elements]);
  const kept = Object.fromEntries([...groups].filter(([, members]) => members.length > 0));
  return arranged(name === null ? 'Ungroup' : `Group as ${name}`, { ...map, groups: kept });
}

/**
 * Updates the details of a service. Removes its entry from `services` if no details are left and a subject already
 * names the service.
 */
export function describeService(design: Design, name: string, patch: Partial<PlannedService>): Change {
  const { services = [] } = design;
  const isNeeded =
    services.some((service) => service.name === name) && !serviceNames({ ...design, services: [] }).has(name);
  const before = services.find((service) => service.name === name);
  const filled = Object.entries({ name, ...before, ...patch }).filter(([, value]) => value !== '' && value !== false);
  const next = Object.fromEntries(filled) as PlannedService;
  const all = (before ? services.map((service) => (service === before ? next : service)) : [...services, next]).filter(
    (item) => item !== next || filled.length > 1 || isNeeded,
  );
  return { title: `Change service ${name}`, steps: [{ field: 'services', value: all.length === 0 ? undefined : all }] };
}

function arranged(title: string, map: MapArrangement): Change {
  const kept = Object.entries(map).filter(([, value]) => JSON.stringify(value) !== '{}');
  return { title, steps: [{ field: 'map', value: kept.length === 0 ? undefined : Object.fromEntries(kept) }] };
}
