import { Trip, type TripKind } from '#broker/cluster/fault/model/trip.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import { defineAction, offer, type Action, type Offer } from '#renderer/actions/index.ts';
import { faultAction } from '#renderer/features/fault/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import type { World } from '#renderer/state/world.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { TRIP_LABELS } from './trip-choices.ts';

const TripDialog = lazyPart(async () => (await import('./TripDialog.tsx')).TripDialog);

interface OnProgram {
  program: WatchedProgram['name'];
}

/** One action for each kind of trip. Each sets up its trip with default values, for the program's next message. */
export const TRIP_ACTIONS = Object.entries(TRIP_LABELS).map(([kind, { label, of }]) => ({
  label,
  of,
  action: faultAction<OnProgram>({
    id: `fault.${kind}`,
    icon: 'bolt',
    label,
    title: ({ program }) => `${program}: ${label.toLowerCase()}`,
    recipe: ({ program }) => Trip.parse({ kind: kind as TripKind, program }),
  }),
}));

export const chooseTrip: Action<OnProgram> = defineAction<OnProgram>({
  id: 'fault.program.choose',
  icon: 'filter',
  kind: 'plain',
  title: () => 'Choose the messages …',
  run: ({ program }) => openDialog((close) => <TripDialog program={program} onClose={close} />),
});

/** Returns the command palette's rows that set a trip for each connected program. */
export function programOffers(world: World): Offer[] {
  const programs = (world.topic('program.list') ?? []).filter(
    ({ nodes, noTrips }) => nodes.length > 0 && noTrips === null,
  );
  return programs.flatMap(({ name: program }) =>
    TRIP_ACTIONS.flatMap(({ action }) =>
      offer(action, { program }, world, { words: 'trip program fault', onlyWhenSought: true }),
    ),
  );
}
