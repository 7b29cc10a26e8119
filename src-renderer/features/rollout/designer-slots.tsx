import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate, usePath } from '#renderer/state/route.ts';
import type { Slots } from '#renderer/state/slots.tsx';
import { BarLinks } from '#renderer/ui/BarLinks.tsx';
import { CompareView } from './compare/CompareView.tsx';
import { DiscoverDialog } from './discover/DiscoverDialog.tsx';
import { EnvironmentsView } from './environments/EnvironmentsView.tsx';
import { NamespaceTabs } from './namespace/NamespaceTabs.tsx';
import { tabIn, tabLinks } from './namespace/tabs.ts';
import { SimulateDialog } from './traffic/SimulateDialog.tsx';
import { TrafficBar } from './traffic/TrafficBar.tsx';

/** What the work on running servers adds to the Designer. */
export const rolloutSlots: Partial<Slots> = {
  'designer.compare': CompareView,
  'designer.environments': EnvironmentsView,
  'designer.traffic': TrafficBar,
  'designer.namespace': Namespace,
  'designs.tabs': () => <BarLinks label="Designer" links={tabLinks(null)} onGo={navigate} />,
  'designer.discover': (host) => openDialog((close) => <DiscoverDialog host={host} onClose={close} />),
  'designer.simulate': (open) => openDialog((close) => <SimulateDialog {...open} onClose={close} />),
};

function Namespace() {
  const shown = tabIn(usePath());
  return shown && <NamespaceTabs {...shown} />;
}
