/** Files that are written whole. */
export { move, moveNow, replaceFile } from './move.ts';
