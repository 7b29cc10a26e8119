/** Finds free ports for a cluster. */
export { claimFreeBlock, type ClaimedBlock } from './claim-block.ts';
export { describeHolder } from './describe-holder.ts';
export { findFreeBlock, type FreeBlock } from './find-free-block.ts';
export { isPortFree } from './port-check.ts';
export { hasAddress, networkAddresses } from './addresses.ts';
