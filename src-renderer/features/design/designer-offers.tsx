import { defineAction, offer, type Action, type OfferSource } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { currentPath, navigate, partsOf } from '#renderer/state/route.ts';
import { pathOfDesign, routeOf, type View } from './designer-path.ts';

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

/** What an action on the open design gets. */
export interface OnDesign {
  id: string;
}

/**
 * Defines the action that shows the open design in a view.
 *
 * @param command the subcommand of `jetlab design` that shows the same
 */
export function showView(view: View, title: string, command?: string) {
  return defineAction<OnDesign>({
    id: `design.${view}`,
    icon: 'designer',
    kind: 'plain',
    worksInPast: true,
    title: () => title,
    ...(command && { cli: ({ id }: OnDesign) => `jetlab design ${command} ${id}.yaml` }),
    run: ({ id }) => navigate(pathOfDesign(id, view)),
  });
}

const showViews = [
  showView('map', 'Show the design as map'),
  showView('table', 'Show the design as table'),
  showView('text', 'Show the design as text'),
  showView('audit', 'Audit the durability of the design'),
  showView('streams', 'Show which streams to form', 'advise'),
  showView('isolation', 'Show who can reach whose subjects', 'isolation'),
  showView('partitions', 'Keep order with many workers: partitions by key', 'partitions'),
];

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

/** Returns palette entries of the Designer: `onDesign` while a design is open, and `anywhere` always. */
export function offersOf(onDesign: readonly Action<OnDesign>[], anywhere: readonly Action[] = []): OfferSource {
  return (world) => {
    const parts = partsOf(currentPath());
    const route = parts[0] === 'designer' ? routeOf(parts) : null;
    const open = route?.at === 'design' ? { id: route.id } : null;
    return [
      ...(open ? onDesign.flatMap((action) => offer(action, open, world, { words: 'designer subjects apply' })) : []),
      ...anywhere.flatMap((action) => offer(action, null, world, { words: 'designer subjects plan discover' })),
    ];
  };
}

/** The palette's entries about the design document. */
export const designerOffers = offersOf([...showViews, addStream, editRules, exportDesign], [newDesign]);
