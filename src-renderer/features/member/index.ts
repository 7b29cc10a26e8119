import { lazyPart } from '#renderer/ui/lazy-part.tsx';

/** Changes of the lab's members: add, evacuate, remove and replace a node, move a replica, balance the leaders. */
export {
  addNode,
  balanceLeaders,
  evacuateNode,
  memberOffers,
  moveReplica,
  removeNode,
  replaceNode,
  showChange,
} from './member-actions.tsx';
export { isRecent } from './is-recent.ts';
export const ChangeInspector = lazyPart(async () => (await import('./ChangeInspector.tsx')).ChangeInspector);
export const ChangeStatus = lazyPart(async () => (await import('./ChangeStatus.tsx')).ChangeStatus);
export const MoveLayer = lazyPart(async () => (await import('./MoveLayer.tsx')).MoveLayer);
