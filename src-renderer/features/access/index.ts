/** The tab for editing who may connect to the lab, and what they may do. */
export { AccessTab } from './AccessTab.tsx';
