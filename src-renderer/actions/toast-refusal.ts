import { toErrorData } from '#basics/errors/to-error-data.ts';
import { toast } from '#renderer/ui/toasts.ts';

/**
 * Shows why the host refused a call, as a toast that stays until it is dismissed.
 *
 * @param name the name of the command or action
 */
export function toastRefusal(thrown: unknown, name: string): void {
  const { message, help } = toErrorData(thrown, name);
  toast({ tone: 'down', icon: 'error', title: message, text: help });
}

/** Awaits a call to the host, and returns whether it succeeded. If it fails, the error is shown as a toast. */
export async function callOrToast(name: string, answer: Promise<unknown>): Promise<boolean> {
  try {
    await answer;
    return true;
  } catch (thrown) {
    toastRefusal(thrown, name);
    return false;
  }
}
