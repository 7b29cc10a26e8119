import { ActionButton } from '#renderer/actions/index.ts';
import { copyUrls } from '#renderer/actions/lab/index.ts';
import { AccessTab } from '#renderer/features/access/index.ts';
import { ListenersTab } from '#renderer/features/listener/index.ts';
import { currentTarget, navigate, partsOf, usePath } from '#renderer/state/route.ts';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Account } from './Account.tsx';
import { ClusterList } from './ClusterList.tsx';
import { MyProgramTab } from './MyProgramTab.tsx';

const TABS = [
  { to: '/connections', label: 'My program', Page: MyProgramTab },
  { to: '/connections/listeners', label: 'Browsers and devices', Page: ListenersTab },
  { to: '/connections/logins', label: 'Logins', Page: AccessTab },
  { to: '/connections/clusters', label: 'Other clusters', Page: ClusterList },
] as const;

/**
 * The Connect screen: how programs reach the lab, and how Jetlab reaches other clusters. In a window that is connected
 * to another cluster, the part about the lab is left out.
 */
export function ConnectionsScreen() {
  const [, part] = partsOf(usePath());
  const tab = TABS.find(({ to }) => to === `/connections/${part}`) ?? TABS[0];
  if (currentTarget() !== null) {
    return (
      <div className="fill-column">
        <ScreenBar title="Connect" />
        <div className="scrolls">
          <ClusterList />
          <Account />
        </div>
      </div>
    );
  }
  return (
    <div className="fill-column">
      <ScreenBar title="Connect" actions={tab === TABS[0] && <ActionButton action={copyUrls} context={null} />}>
        <BarLinks
          label="Connect"
          onGo={navigate}
          links={TABS.map(({ to, label }) => ({ to, label, isCurrent: to === tab.to }))}
        />
      </ScreenBar>
      <div className="scrolls">
        <tab.Page />
      </div>
    </div>
  );
}
