import { closeDialog, openDialog } from '#renderer/state/dialogs.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import type { MenuEntry } from '#renderer/ui/Menu.tsx';
import { availability, type Action, type ActionTools } from './action.ts';
import { ActionButton } from './ActionButton.tsx';
import { shownKeys } from './keys.ts';
import { runAction } from './run-action.ts';

/** Converts an action to a menu entry. A menu entry cannot be held, so such an action opens a dialog with its button. */
export function menuEntry<C>(action: Action<C>, context: C, tools: ActionTools): MenuEntry {
  const available = availability(action, context, tools.world);
  const isHeld = action.kind === 'hold';
  return {
    id: action.id,
    label: `${action.title(context)}${isHeld ? ' …' : ''}`,
    icon: action.icon,
    danger: isHeld,
    isDisabled: available !== true,
    detail: available === true ? undefined : available,
    keys: action.keys ? shownKeys(action.keys) : undefined,
    onSelect: () =>
      isHeld ? askToHold(action, context, tools) : void runAction(action, context, tools).catch(() => {}),
  };
}

function askToHold<C>(action: Action<C>, context: C, { world }: ActionTools): void {
  const closing: Action<C> = {
    ...action,
    // It closes first, because the action may open a dialog of its own.
    run: (...given) => (closeDialog(), action.run(...given)),
  };
  const detail = action.detail?.(context, world);
  openDialog((close) => (
    <Dialog
      onClose={close}
      title={action.title(context)}
      icon={action.icon}
      tone="down"
      role="alertdialog"
      footer={<ActionButton action={closing} context={context} size="lg" words="label" />}
    >
      <p>{detail && `${detail.replace(/\.$/, '')}. `}Hold the button to do it.</p>
    </Dialog>
  ));
}
