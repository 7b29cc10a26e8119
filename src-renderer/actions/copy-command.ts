import { commandHere } from '#renderer/state/command-target.ts';
import type { World } from '#renderer/state/world.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { copyText } from '#renderer/ui/copy-text.ts';
import { defineAction, type Action } from './action.ts';

/**
 * Copies a terminal command to the clipboard, adding the options that select this window's target, and reports the
 * result.
 */
export async function copyCommand(world: World, command: string): Promise<void> {
  const shown = commandHere(world, command);
  if (shown === null)
    return announce('No command reaches these servers. Make a context of the nats command line first.');
  announce((await copyText(shown)) ? 'Copied the command' : 'The clipboard is not available.');
}

/** Defines an action that copies a text of its context, such as a subject. */
export function copyAction<C>(id: string, what: string, textOf: (context: C) => string): Action<C> {
  return defineAction<C>({
    id,
    icon: 'copy',
    kind: 'plain',
    worksInPast: true,
    title: () => `Copy ${what}`,
    run: async (context) =>
      announce((await copyText(textOf(context))) ? `Copied the ${what}` : 'The clipboard is not available.'),
  });
}
