import { useCallback, useSyncExternalStore } from 'react';
import { OPTIONAL_FEATURES } from '#renderer/features/optional.ts';
import { useHost } from '#renderer/host/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { navigate, partsOf, usePath } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';

const lists = OPTIONAL_FEATURES.flatMap(({ labLists = [] }) => labLists).toSorted((a, b) => a.order - b.order);

/**
 * The Learn screen: the lists that features contribute, such as lessons at `/lab/lessons`. The path `/lab` shows the
 * first list.
 */
export function LabScreen() {
  const [, place, selected = null] = partsOf(usePath());
  const isAt = (name = '') => lists.find((list) => list.name === name || list.also?.includes(name));
  const current = isAt(place) ?? lists[0];
  const counts = useCounts();
  if (current === undefined) return null;
  const tabs = (
    <BarLinks
      label="Learn"
      onGo={navigate}
      links={lists.map((list, at) => ({
        to: at === 0 ? '/lab' : `/lab/${list.name}`,
        label: list.title,
        count: counts[at],
        isCurrent: list === current,
        ...(list.point && pointMark(list.point)),
      }))}
    />
  );
  return <current.screen tabs={tabs} selected={selected} />;
}

/** How many items each list has; `undefined` before the host has responded. */
function useCounts(): (number | undefined)[] {
  const host = useHost();
  const subscribe = useCallback(
    (notify: () => void) => {
      const stops = lists.flatMap(({ items }) => (items ? [host.watch(items, null as never, notify)] : []));
      return () => stops.forEach((stop) => stop());
    },
    [host],
  );
  const read = () =>
    lists.map(({ items }) => items && (host.peek(items, null as never) as unknown[] | undefined)?.length).join(' ');
  const counts = useSyncExternalStore(subscribe, read);
  return counts.split(' ').map((count) => (count === '' ? undefined : Number(count)));
}
