import { defineAction } from '#renderer/actions/index.ts';
import { offersOf, showView, type OnDesign } from '#renderer/features/design/designer-offers.tsx';
import type { WindowFeature } from '#renderer/features/feature.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { pathOfTab } from './namespace/tabs.ts';

const discover = defineAction({
  id: 'design.discover',
  icon: 'search',
  kind: 'plain',
  title: () => 'Create a design from the cluster',
  run: async (_, { host }) => {
    const { DiscoverDialog } = await import('./discover/DiscoverDialog.tsx');
    openDialog((close) => <DiscoverDialog host={host} onClose={close} />);
  },
});

const simulate = defineAction<OnDesign>({
  id: 'design.simulate',
  icon: 'play',
  kind: 'plain',
  title: () => 'Simulate load from the design',
  run: async ({ id }) => {
    const [{ SimulateDialog }, { useDesign }] = await Promise.all([
      import('./traffic/SimulateDialog.tsx'),
      import('#renderer/features/design/document/design-state.ts'),
    ]);
    const design = useDesign.getState().history?.design;
    if (design) openDialog((close) => <SimulateDialog id={id} design={design} onClose={close} />);
  },
});

const namespaceTabs = [
  ['traffic', 'Watch the traffic of the cluster', 'jetlab design discover'],
  ['rename', 'Rename live subjects', 'jetlab design rename OLD NEW'],
  ['history', 'Show what was applied', 'jetlab design history'],
  ['environments', 'Compare environments', 'jetlab design environments lab NAME'],
] as const;

const showTabActions = namespaceTabs.map(([route, title, command]) =>
  defineAction({
    id: `namespace.${route}`,
    icon: 'designer',
    kind: 'plain',
    worksInPast: true,
    title: () => title,
    cli: () => command,
    run: () => navigate(pathOfTab(route)),
  }),
);

const showViews = [
  showView('environments', 'Show the environments of the design'),
  showView('compare', 'Compare the design with the cluster', 'diff'),
];

/** The feature that brings a design to running servers: apply, rename and traffic. */
export const rollout: WindowFeature = {
  offers: [offersOf([...showViews, simulate], [discover, ...showTabActions])],
};
