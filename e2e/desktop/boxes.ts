import { expect } from '@playwright/test';
import type { MessageBoxOptions } from 'electron';
import type { Screen } from '../../scripts/desktop/screen.ts';
import type { DesktopApp } from './desktop-app.ts';

interface Seen {
  openBoxes: MessageBoxOptions[];
}

/** Reads the app's message boxes, which X shows only as pictures, and answers them with the keyboard. */
export class Boxes {
  readonly #desktop: DesktopApp;
  readonly #screen: Screen;

  private constructor(desktop: DesktopApp, screen: Screen) {
    this.#desktop = desktop;
    this.#screen = screen;
  }

  static async of(desktop: DesktopApp, screen: Screen): Promise<Boxes> {
    await desktop.evaluate(({ dialog }) => {
      const open: MessageBoxOptions[] = ((globalThis as unknown as Seen).openBoxes = []);
      const show = dialog.showMessageBox.bind(dialog) as (...args: unknown[]) => Promise<never>;
      dialog.showMessageBox = (...args: unknown[]) => {
        const { signal: _, ...box } = args.at(-1) as MessageBoxOptions;
        open.push(box);
        return show(...args).finally(() => open.splice(open.indexOf(box), 1));
      };
    });
    return new Boxes(desktop, screen);
  }

  open(): Promise<MessageBoxOptions[]> {
    return this.#desktop.evaluate(() => (globalThis as unknown as Seen).openBoxes);
  }

  /** Waits for a box, presses its button of that name, and returns the box's text. */
  async answer(button: string): Promise<string> {
    await expect.poll(() => this.open()).toHaveLength(1);
    const [{ buttons = [], defaultId = 0, checkboxLabel, message, detail } = { message: '' }] = await this.open();
    expect(buttons).toContain(button);
    await this.#screen.focused(/^Jetlab$/);
    const [box = ''] = await this.#screen.windows('^Jetlab$');
    if (checkboxLabel) await this.#screen.press('Tab');
    const steps = buttons.indexOf(button) - defaultId;
    await this.#screen.press(...Array<string>(Math.abs(steps)).fill(steps > 0 ? 'Right' : 'Left'), 'space');
    await expect.poll(() => this.#screen.windows('^Jetlab$')).not.toContain(box);
    return `${message}\n${detail}`;
  }
}
