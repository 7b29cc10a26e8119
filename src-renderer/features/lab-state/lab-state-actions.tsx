import { defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { shapeNow, SHAPES, type ShapeChoice } from './shape-choices.ts';

const LabStatesDialog = lazyPart(async () => (await import('./LabStatesDialog.tsx')).LabStatesDialog);
const ResizeDialog = lazyPart(async () => (await import('./ResizeDialog.tsx')).ResizeDialog);
const SaveStateDialog = lazyPart(async () => (await import('./SaveStateDialog.tsx')).SaveStateDialog);

export const saveLabState = defineAction({
  id: 'labState.save',
  icon: 'download',
  kind: 'plain',
  title: () => 'Save the state of the lab…',
  detail: () => 'stops the lab, copies its data, starts it again',
  cli: () => 'jetlab state save NAME',
  run: () => openDialog((close) => <SaveStateDialog onClose={close} />),
});

export const showLabStates = defineAction({
  id: 'labState.list',
  icon: 'folder',
  kind: 'plain',
  title: () => 'Lab states…',
  detail: () => 'restore a saved state, or begin from a ready-made one',
  cli: () => 'jetlab state list',
  run: () => openDialog((close) => <LabStatesDialog onClose={close} />),
});

export const resizeLab = defineAction<ShapeChoice>({
  id: 'lab.resize',
  icon: 'restart',
  kind: 'plain',
  title: ({ label }) => `Change to ${label}…`,
  detail: () => 'moves the streams and their consumers',
  cli: ({ name }) => `jetlab resize ${name}`,
  available: ({ name, label }, world) => shapeNow(world.lab)?.name !== name || `The lab has ${label}.`,
  run: (choice) => openDialog((close) => <ResizeDialog choice={choice} onClose={close} />),
});

export function labStateOffers(world: World): Offer[] {
  const words = 'snapshot save lab state before lecture';
  return [
    ...offer(saveLabState, null, world, { words }),
    ...offer(showLabStates, null, world, { words: `${words} restore ready-made` }),
    ...SHAPES.flatMap((choice) => offer(resizeLab, choice, world, { words: 'resize cluster lab size shape servers' })),
  ];
}
