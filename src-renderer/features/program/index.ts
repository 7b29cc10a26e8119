/** The user's own programs, their calls, and faults for their messages. */
export { ConnectedPrograms } from './ConnectedPrograms.tsx';
export { LiveViews, liveHome, TraceDialog } from './LiveViews.tsx';
export { ProgramLanes } from './ProgramLanes.tsx';
export { startPrograms } from './run/start-programs.tsx';
export { programOffers } from './trip-actions.tsx';
