import { useRef, type ReactNode } from 'react';
import { navigate } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { useFocusStays } from '#renderer/ui/use-focus-stays.ts';
import { Comparison } from '../environments/Comparison.tsx';
import { HistoryTab } from './HistoryTab.tsx';
import styles from './namespace.module.css';
import { RenameTab } from './RenameTab.tsx';
import { tabLinks, type NamespaceTab } from './tabs.ts';
import { TrafficTab } from './TrafficTab.tsx';

/**
 * The Designer's tabs about the subjects on the running servers: their traffic, renames, the history of applied
 * changes, and other environments.
 */
export function NamespaceTabs({ tab, rest }: { tab: NamespaceTab; rest: readonly string[] }) {
  const form = useRef<HTMLDivElement>(null);
  useFocusStays(form);
  const content: Record<NamespaceTab, () => ReactNode> = {
    traffic: () => <TrafficTab />,
    rename: () => <RenameTab key={rest.join(' ')} from={rest[0] ?? ''} to={rest[1] ?? ''} />,
    history: () => <HistoryTab />,
    environments: () => <Comparison plan={null} />,
  };
  return (
    <div className="fill-column">
      <ScreenBar title="Designer">
        <BarLinks label="Designer" links={tabLinks(tab)} onGo={navigate} />
      </ScreenBar>
      <div ref={form} className={styles.area}>
        {content[tab]()}
      </div>
    </div>
  );
}
