/** Named saved states of the whole lab. */
export { labStateOffers, resizeLab, saveLabState, showLabStates } from './lab-state-actions.tsx';
export { shapeNow, SHAPES } from './shape-choices.ts';
export { useRestart } from './use-restart.tsx';
