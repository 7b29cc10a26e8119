import type { Locator } from '@playwright/test';

/**
 * Replaces the text of a code editor by keyboard. `fill` selects the old text in the DOM, and on a busy machine the
 * editor can undo that selection, so that the old text stays.
 */
export async function replaceText(editor: Locator, text: string): Promise<void> {
  await editor.press('ControlOrMeta+a');
  await editor.page().keyboard.insertText(text);
}
