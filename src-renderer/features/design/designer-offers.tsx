import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { currentPath, navigate, partsOf } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { pathOfDesign, routeOf, type View } from './designer-path.ts';
import { pathOfTab } from './namespace/tabs.ts';

/** The actions import their dialogs lazily, so that those are not loaded at startup. */
const newDesign = defineAction({
  id: 'design.new',
  icon: 'designer',
  kind: 'plain',
  worksInPast: true,
  title: () => 'New design',
  detail: () => 'plan subjects, streams and permissions',
  run: async (_, { host }) => {
    const { NewDesignDialog } = await import('./document/NewDesignDialog.tsx');
    openDialog((close) => <NewDesignDialog host={host} onClose={close} />);
  },
});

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

const importDesign = defineAction({
  id: 'design.import',
  icon: 'upload',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Import a design',
  detail: () => 'from a table, AsyncAPI, nats-server.conf, Terraform, Kafka, RabbitMQ or MQTT',
  cli: () => 'jetlab design import FILE',
  run: async (_, { host }) => {
    const { ImportDialog } = await import('./imports/ImportDialog.tsx');
    openDialog((close) => <ImportDialog host={host} onClose={close} />);
  },
});

interface OnDesign {
  id: string;
}

const views: [view: View, title: string][] = [
  ['map', 'Show the design as map'],
  ['table', 'Show the design as table'],
  ['text', 'Show the design as text'],
  ['system', 'Show the map of the whole system'],
  ['audit', 'Audit the durability of the design'],
  ['streams', 'Show which streams to form'],
  ['isolation', 'Show who can reach whose subjects'],
  ['partitions', 'Keep order with many workers: partitions by key'],
  ['environments', 'Show the environments of the design'],
  ['compare', 'Compare the design with the cluster'],
];

/** For each view, the subcommand of `jetlab design` that shows the same information. */
const COMMANDS: Partial<Record<View, string>> = {
  streams: 'advise',
  isolation: 'isolation',
  partitions: 'partitions',
  compare: 'diff',
};

const showViews = views.map(([view, title]) =>
  defineAction<OnDesign>({
    id: `design.${view}`,
    icon: 'designer',
    kind: 'plain',
    worksInPast: true,
    title: () => title,
    ...(view in COMMANDS ? { cli: ({ id }: OnDesign) => `jetlab design ${COMMANDS[view] ?? ''} ${id}.yaml` } : {}),
    run: ({ id }) => navigate(pathOfDesign(id, view)),
  }),
);

const addStream = defineAction<OnDesign>({
  id: 'design.addStream',
  icon: 'plus',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Add a stream to the design',
  run: async () => (await import('./document/plan-edits.ts')).addStream(),
});

const editRules = defineAction<OnDesign>({
  id: 'design.rules',
  icon: 'designer',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Change the rules for names',
  run: async () => {
    const { RulesDialog } = await import('./house/RulesDialog.tsx');
    openDialog((close) => <RulesDialog onClose={close} />);
  },
});

const exportDesign = defineAction<OnDesign>({
  id: 'design.export',
  icon: 'download',
  kind: 'plain',
  worksInPast: true,
  title: () => 'Export the design',
  cli: ({ id }) => `jetlab design export ${id}.yaml`,
  run: async () => {
    const [{ ExportDialog }, { useDesign }] = await Promise.all([
      import('./exports/ExportDialog.tsx'),
      import('./document/design-state.ts'),
    ]);
    const design = useDesign.getState().history?.design;
    if (design) openDialog((close) => <ExportDialog design={design} onClose={close} />);
  },
});

const simulate = defineAction<OnDesign>({
  id: 'design.simulate',
  icon: 'play',
  kind: 'plain',
  title: () => 'Simulate load from the design',
  run: async ({ id }) => {
    const [{ SimulateDialog }, { useDesign }] = await Promise.all([
      import('./cluster/SimulateDialog.tsx'),
      import('./document/design-state.ts'),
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

/** The palette's entries about designs. */
export function designerOffers(world: World): Offer[] {
  const parts = partsOf(currentPath());
  const route = parts[0] === 'designer' ? routeOf(parts) : null;
  const open = route?.at === 'design' ? { id: route.id } : null;
  return [
    ...(open
      ? [...showViews, addStream, editRules, exportDesign, simulate].flatMap((action) =>
          offer(action, open, world, { words: 'designer subjects apply' }),
        )
      : []),
    ...[newDesign, importDesign, discover, ...showTabActions].flatMap((action) =>
      offer(action, null, world, { words: 'designer subjects plan discover' }),
    ),
  ];
}
