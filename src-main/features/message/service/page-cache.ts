import type { MessagePage } from '../model/message.ts';

const MAX_PAGES = 300;
/** The maximum age of a cached page. It is short because another client may delete one of the page's messages. */
const MAX_MS = 10_000;

interface Kept {
  page: MessagePage;
  at: number;
  /** The stream's count of deleted messages when the page was read. The page is outdated once that count changes. */
  deleted: number;
}

/** Caches recently read pages of messages, so that scrolling back and forth in a list does not read them again. */
export class PageCache {
  readonly #kept = new Map<string, Kept>();

  get(key: string, deleted: number): MessagePage | null {
    const found = this.#kept.get(key);
    if (found === undefined || found.deleted !== deleted || performance.now() - found.at > MAX_MS) return null;
    return found.page;
  }

  keep(key: string, page: MessagePage, deleted: number): void {
    this.#kept.delete(key);
    this.#kept.set(key, { page, at: performance.now(), deleted });
    for (const oldest of this.#kept.keys()) {
      if (this.#kept.size <= MAX_PAGES) break;
      this.#kept.delete(oldest);
    }
  }

  clear(): void {
    this.#kept.clear();
  }
}
