/** Diagnoses why a node, stream or consumer is stuck. */
export { diagnose, diagnosisOffers } from './diagnose.tsx';
export { RemedyView } from './VerdictDialog.tsx';
