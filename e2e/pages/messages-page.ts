import { expect, type Locator, type Page } from '@playwright/test';

/** The messages of a stream: list, search and the selected message. */
export class MessagesPage {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  get list(): Locator {
    return this.page.getByRole('grid', { name: /^Messages of / });
  }

  get panel(): Locator {
    return this.page.getByRole('region', { name: 'Selected message' });
  }

  /** The row of the message with this sequence. Write `seq` as the list shows it: `50,000`. */
  line(seq: string): Locator {
    return this.list.getByRole('row', { name: new RegExp(`^${seq}\\b`) });
  }

  async open(stream: string): Promise<void> {
    await this.page.getByRole('link', { name: new RegExp(`^Messages`) }).click();
    await expect(this.list).toBeVisible();
    await expect(this.page.getByRole('heading', { name: stream })).toBeVisible();
  }

  async jump(seq: string): Promise<void> {
    await this.page.getByRole('textbox', { name: 'Sequence' }).fill(seq);
    await this.page.keyboard.press('Enter');
  }
}
