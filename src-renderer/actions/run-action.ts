import { toast } from '#renderer/ui/toasts.ts';
import { actionNamed, availability, type Action, type ActionTools } from './action.ts';
import { toastRefusal } from './toast-refusal.ts';

/**
 * Runs an action. If the host refuses it, the error is shown as a toast that stays until dismissed. The returned
 * promise then also rejects, so that a press-and-hold button resets.
 */
export async function runAction<C>(action: Action<C>, context: C, tools: ActionTools): Promise<void> {
  const available = availability(action, context, tools.world);
  if (available !== true) {
    toast({ tone: 'late', title: `${action.title(context)} is not available now`, text: available });
    throw new Error(available);
  }
  try {
    await action.run(context, tools);
  } catch (error) {
    toastRefusal(error, action.id);
    throw error;
  }
}

/** Runs the action of this id, which needs no context. A refusal is shown, and not thrown. */
export function runNamed(id: string, tools: ActionTools): void {
  const action = actionNamed(id) as Action | undefined;
  if (action) runAction(action, null, tools).catch(() => {});
}
