import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** The Connect screen, which is loaded when it is first shown. */
export const ConnectionsScreen = lazyPart(async () => (await import('./ConnectionsScreen.tsx')).ConnectionsScreen);
export { TargetDot } from './TargetDot.tsx';
export { UnlockedChip } from './UnlockedChip.tsx';
export { LabOnly, TargetNotice } from './TargetNotice.tsx';
export { connectionOffers } from './connection-actions.ts';
export { copyToLab, openCopyDialog } from './copy-to-lab.tsx';
export { GoneTarget, useIsTargetGone } from './GoneTarget.tsx';
