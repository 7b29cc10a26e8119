import { expect, type Locator, type Page } from '@playwright/test';

const CAPTIONS = { subjects: 'Subjects', stores: /^Streams/, readers: 'Readers' };

/**
 * The page object for the designer's System view. It counts the gestures that a test makes: clicks, drags, keys and
 * typed names.
 */
export class CanvasPage {
  readonly #page: Page;
  gestures = 0;

  constructor(page: Page) {
    this.#page = page;
  }

  get map(): Locator {
    return this.#page.getByRole('application', { name: 'System map' });
  }

  get balance(): Locator {
    return this.#page.getByRole('region', { name: 'Balance' });
  }

  /** Finds a box on the canvas by the beginning of its accessible name, such as `Stream ORDERS`. */
  box(name: string): Locator {
    return this.map
      .getByRole('button', { name: new RegExp(`^${name.replaceAll(/[.{}]/g, '\\$&')}(,| of |$)`) })
      .first();
  }

  async click(target: Locator): Promise<void> {
    this.gestures += 1;
    await target.click({ position: { x: 20, y: 10 } });
  }

  async press(key: string): Promise<void> {
    this.gestures += 1;
    await this.#page.keyboard.press(key);
  }

  /** Types into the name field that a gesture has opened. */
  async name(text: string): Promise<void> {
    this.gestures += 1;
    const field = this.map.getByRole('textbox');
    await expect(field).toBeFocused();
    await this.#page.keyboard.type(text);
    await this.#page.keyboard.press('Enter');
    await expect(field).toBeHidden();
  }

  /** Drags a line from a box to another, or to a free place of a column, and keeps the button down. */
  async drag(from: string, to: Locator | keyof typeof CAPTIONS): Promise<void> {
    await this.map.getByTitle(`Drag a line from ${from}`, { exact: true }).first().hover();
    await this.#page.mouse.down();
    const target = typeof to === 'string' ? this.map.locator('text').getByText(CAPTIONS[to], { exact: true }) : to;
    const box = await target.boundingBox();
    if (box === null) throw new Error('The target is not on screen.');
    await this.#page.mouse.move(box.x + 30, box.y + 8, { steps: 4 });
  }

  async draw(from: string, to: Locator | keyof typeof CAPTIONS): Promise<void> {
    this.gestures += 1;
    await this.drag(from, to);
    await this.#page.mouse.up();
  }

  /** Draws a line from the selected box with the keyboard. Opening the menu and choosing count as one gesture. */
  async drawByKeys(entry: RegExp): Promise<void> {
    await this.press('l');
    const item = this.#page.getByRole('menuitem', { name: entry }).first();
    await this.#pressUntilFocused('ArrowDown', item);
    await this.#page.keyboard.press('Enter');
    await expect(item).toBeHidden();
  }

  /** Moves the selection with arrow keys until it is on this box. */
  async arrowsTo(name: string): Promise<void> {
    const wanted = this.box(name);
    const goal = await wanted.boundingBox();
    const selected = this.map.getByRole('button', { pressed: true });
    await expect(this.map).toBeFocused();
    for (let presses = 0; presses < 12 && (await wanted.getAttribute('aria-pressed')) !== 'true'; presses += 1) {
      const now = await selected.boundingBox();
      const [right, down] = [(goal?.x ?? 0) - (now?.x ?? 0), (goal?.y ?? 0) - (now?.y ?? 0)];
      const key = Math.abs(right) > 20 ? (right > 0 ? 'Right' : 'Left') : down > 0 ? 'Down' : 'Up';
      await this.#page.keyboard.press(`Arrow${key}`);
    }
    await expect(wanted).toHaveAttribute('aria-pressed', 'true');
  }

  /** Moves the focus with Tab, or with Shift and Tab, until it is on this control. */
  tabTo(control: Locator, key: 'Tab' | 'Shift+Tab' = 'Tab'): Promise<void> {
    return this.#pressUntilFocused(key, control);
  }

  /** Returns the figures in this reader's row of the balance table. A cell that shows a dash becomes `NaN`. */
  async figuresOf(reader: string, subject = ''): Promise<Record<'sent' | 'handled' | 'waiting' | 'lost', number>> {
    const row = this.balance
      .getByRole('row')
      .filter({ has: this.#page.getByRole('cell', { name: reader, exact: true }), hasText: subject });
    const cells = await row.first().getByRole('cell').allTextContents();
    const [sent = NaN, , handled = NaN, waiting = NaN, lost = NaN] = cells
      .slice(2)
      .map((text) => Number(text.replaceAll(',', '')));
    return { sent, handled, waiting, lost };
  }

  async #pressUntilFocused(key: string, control: Locator): Promise<void> {
    const isFocused = () => control.evaluate((element) => element === document.activeElement);
    for (let presses = 0; presses < 80 && !(await isFocused()); presses += 1) await this.#page.keyboard.press(key);
    await expect(control).toBeFocused();
  }
}
