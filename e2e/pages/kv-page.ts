import { expect, type Locator, type Page } from '@playwright/test';
import { replaceText } from './replace-text.ts';

/** The KV screen: buckets, keys, one value with its history, changes. */
export class KvPage {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  get tree(): Locator {
    return this.#page.getByRole('tree', { name: /^Keys of / });
  }

  row(name: string): Locator {
    return this.tree.getByRole('treeitem', { name: new RegExp(`^${name}\\b`) });
  }

  get value(): Locator {
    return this.#page.getByRole('region', { name: /^Value of / }).first();
  }

  get history(): Locator {
    return this.#page.getByRole('region', { name: /^History of / });
  }

  get watch(): Locator {
    return this.#page.getByRole('region', { name: 'Watch' });
  }

  get dialog(): Locator {
    return this.#page.getByRole('dialog');
  }

  /** Replaces the value in the editor with a text. */
  async write(text: string): Promise<void> {
    const editor = this.value.getByRole('textbox', { name: /^Value of / });
    await editor.click();
    await replaceText(editor, text);
  }

  async putValue(): Promise<void> {
    await this.value.getByRole('button', { name: /^Put value/ }).click();
  }

  async menu(entry: string): Promise<void> {
    await this.#page.getByRole('button', { name: /^More on / }).click();
    await this.#page.getByRole('menuitem', { name: entry }).click();
  }

  async showsKey(key: string): Promise<void> {
    await expect(this.#page.getByRole('heading', { name: key })).toBeVisible();
  }
}
