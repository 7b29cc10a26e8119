/** The API with which features define actions, and show them as buttons, in menus and in the command palette. */
export { actionNamed, availability, defineAction, type Action, type ActionTools } from './action.ts';
export { ActionButton } from './ActionButton.tsx';
export { ActionMenu } from './ActionMenu.tsx';
export { copyAction, copyCommand } from './copy-command.ts';
export { isApple, matches, shownKeys } from './keys.ts';
export { KeyTable } from './KeyTable.tsx';
export { confirmStop } from './lab/confirm-stop.tsx';
export { offer } from './offer.ts';
export {
  allOffers,
  boundActions,
  type KeyGroup,
  registerKeyGroups,
  registerKeys,
  registerOffers,
  type Offer,
  type OfferSource,
} from './registry.ts';
export { contextMenu, ContextMenus } from './ContextMenus.tsx';
export { runAction, runNamed } from './run-action.ts';
export { toastRefusal } from './toast-refusal.ts';
export { menuEntry } from './menu-entry.tsx';
export { useActionTools, useAvailability, useToolsNow } from './use-action.ts';
export { showTrace } from './show-trace.ts';
