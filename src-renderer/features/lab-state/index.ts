/** States of the whole lab by name. */
export { labStateOffers, resizeLab, saveLabState, shapeNow, SHAPES, showLabStates } from './lab-state-actions.tsx';
