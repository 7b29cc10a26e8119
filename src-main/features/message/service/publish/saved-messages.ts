import { natsError } from '#basics/errors/nats-errors.ts';
import { formatCount } from '#basics/text/count.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import type { PublishDraft } from '../../model/publish-draft.ts';
import type { PublishHistoryEntry, PublishResult, SavedTemplate } from '../../model/publish.ts';
import { SECRET_NAME } from '../../model/secret-name.ts';
import { PUBLISH_HISTORY_KEY, PUBLISH_TEMPLATES_KEY } from '../store-keys.ts';

const MAX_HISTORY = 100;
const MAX_TEMPLATES = 500;
const MAX_BODY = 16 * 1024;
/** The size limit for a template's body, because windows get all templates after each publish. */
const MAX_TEMPLATE_CHARACTERS = 4_000_000;

/** Stores the user's message templates and recently published messages in the workspace. */
export class SavedMessages {
  readonly cell: Cell<{ templates: SavedTemplate[]; history: PublishHistoryEntry[] }>;
  readonly #store: TargetStore;

  constructor(store: TargetStore) {
    this.#store = store;
    this.cell = new Cell({
      templates: store.read(PUBLISH_TEMPLATES_KEY) ?? [],
      history: store.read(PUBLISH_HISTORY_KEY) ?? [],
    });
  }

  /** @throws JetlabError `invalid-config` for a very long body */
  saveTemplate(name: string, draft: PublishDraft): void {
    if (draft.body.length > MAX_TEMPLATE_CHARACTERS) {
      const reason = `a template has at most ${formatCount(MAX_TEMPLATE_CHARACTERS)} characters, and this body has ${formatCount(draft.body.length)}`;
      throw natsError('invalid-config', { field: 'body', reason });
    }
    const others = this.cell.value.templates.filter((template) => template.name !== name);
    const saved = { name, draft: withoutSecrets(draft), savedAt: Date.now() };
    this.#setTemplates([saved, ...others].slice(0, MAX_TEMPLATES).toSorted((a, b) => a.name.localeCompare(b.name)));
  }

  removeTemplate(name: string): void {
    this.#setTemplates(this.cell.value.templates.filter((template) => template.name !== name));
  }

  /** Adds a message to the history. One that was already there moves to the top. */
  remember(draft: PublishDraft, result: string): void {
    const isBodyKept = draft.body.length <= MAX_BODY;
    const kept = withoutSecrets(isBodyKept ? draft : { ...draft, body: '' });
    const key = JSON.stringify(kept);
    const others = this.cell.value.history.filter((item) => JSON.stringify(item.draft) !== key);
    this.#setHistory([{ at: Date.now(), draft: kept, isBodyKept, result }, ...others].slice(0, MAX_HISTORY));
  }

  clearHistory(): void {
    this.#store.write({ ...PUBLISH_HISTORY_KEY, isSavedByUser: true }, []);
    // Also replaces an earlier write that still waits for the disk.
    this.#setHistory([]);
  }

  #setTemplates(templates: SavedTemplate[]): void {
    this.#store.write(PUBLISH_TEMPLATES_KEY, templates);
    this.cell.set({ ...this.cell.value, templates });
  }

  #setHistory(history: PublishHistoryEntry[]): void {
    this.#store.write(PUBLISH_HISTORY_KEY, history);
    this.cell.set({ ...this.cell.value, history });
  }
}

/** Removes the values of secret headers, which Jetlab does not write to the workspace. */
export function withoutSecrets(draft: PublishDraft): PublishDraft {
  return {
    ...draft,
    headers: draft.headers.map(([name, value]): [string, string] => [name, SECRET_NAME.test(name) ? '' : value]),
  };
}

/** Describes a publish result for the list of recently published messages. */
export function formatResult(result: PublishResult): string {
  switch (result.at) {
    case 'acked':
      return `${result.ack.stream} ${result.ack.seq}${result.ack.duplicate ? ', duplicate' : ''}`;
    case 'sent':
      return 'sent';
    case 'replied':
      return 'replied';
    case 'refused':
      return 'refused';
    case 'indeterminate':
      return 'not known';
  }
}
