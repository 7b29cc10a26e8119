import { toErrorData } from '#basics/errors/to-error-data.ts';
import { currentToasts, dismissToast, toast } from '#renderer/ui/toasts.ts';

/**
 * Runs a command of the host, and shows its error as a toast, in place of that of the last attempt.
 *
 * @param tone `late` for a refusal that is true only for the moment; its toast goes by itself
 */
export async function attempt(
  title: string,
  run: () => Promise<unknown>,
  tone: 'down' | 'late' = 'down',
): Promise<void> {
  for (const old of currentToasts()) if (old.title === title) dismissToast(old.id);
  try {
    await run();
  } catch (thrown) {
    const { message, help } = toErrorData(thrown, 'programs');
    toast({ tone, icon: 'error', title, text: `${message} ${help}` });
  }
}
