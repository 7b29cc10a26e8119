/** Figures over time, and what changed. */
export { HistoryTab } from './HistoryTab.tsx';
