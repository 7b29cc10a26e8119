/** The user's own programs, and faults for their messages. */
export { ConnectedPrograms } from './ConnectedPrograms.tsx';
export { ProgramLanes } from './ProgramLanes.tsx';
export { programOffers } from './trip-actions.tsx';
