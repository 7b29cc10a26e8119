import { toErrorData } from '#basics/errors/to-error-data.ts';
import { toast } from '#renderer/ui/toasts.ts';

/** Runs a command of the host, and shows its error as a toast. */
export async function attempt(title: string, run: () => Promise<unknown>): Promise<void> {
  try {
    await run();
  } catch (thrown) {
    const { message, help } = toErrorData(thrown, 'programs');
    toast({ tone: 'down', icon: 'error', title, text: `${message} ${help}` });
  }
}
