import { create } from 'zustand';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';
import { printBeside } from '../lint/lint-store.ts';
import { currentText, useDesign } from './design-state.ts';
import { forgetKept, keepText } from './kept-text.ts';
import { editsBetween } from './text-edit.ts';

/** The save state of the open design: whether the host has stored the text that this window shows. */
export type Saving =
  | { at: 'saved'; when: number | null }
  | { at: 'waiting' }
  | { at: 'saving' }
  | { at: 'failed'; error: ErrorData };

interface SavingState {
  saving: Saving;
}

export const useSaving = create<SavingState>()(() => ({ saving: { at: 'saved', when: null } }));
// Only a failed save counts as unsaved work. While a save is still pending, `keepText` has a copy in the browser's
// storage.
trackUnsaved('design', useSaving, ({ saving }) => (saving.at === 'failed' ? [{ name: 'The open design' }] : []));

/**
 * The delay between a change and its save. Long texts wait `LATER_MS` instead, because they take longer to serialize.
 */
const SOON_MS = 400;
const LATER_MS = 2_000;
const LONG_TEXT = 1_000_000;

/**
 * Saves the open design shortly after each change, one save at a time. Each save names the file version that it is
 * based on, so it never overwrites changes made elsewhere. Until a save succeeds, the window keeps a backup in the
 * browser's storage.
 */
class DesignSaver {
  #host: HostClient | null = null;
  #id: string | null = null;
  #savedText = '';
  #version: string | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #running: Promise<void> | null = null;

  /** Starts auto-saving a design. `text` is its saved content, and `version` the host's version id for that content. */
  watch(host: HostClient, id: string, text: string, version: string): void {
    this.#host = host;
    this.#id = id;
    this.#savedText = text;
    this.#version = version;
    useSaving.setState({ saving: { at: 'saved', when: null } });
  }

  /**
   * Reloads the design if another program has changed its file and this window has no unsaved changes. The reload is
   * one step in the undo history. Returns whether the design was reloaded.
   *
   * @param version the current version of the file
   */
  async follow(id: string, version: string): Promise<boolean> {
    const host = this.#host;
    const isBehind = (now: string) =>
      this.#id === id && now !== this.#version && useSaving.getState().saving.at === 'saved';
    if (host === null || !isBehind(version)) return false;
    const file = await host.call('design.read', { id });
    if (!isBehind(file.version)) return false;
    this.watch(host, id, file.text, file.version);
    useDesign.getState().type(file.text);
    return true;
  }

  renamed(id: string): void {
    this.#id = id;
  }

  forget(): void {
    clearTimeout(this.#timer);
    this.#id = null;
  }

  /** Call this after each change of the open design. */
  changed(): void {
    if (this.#id === null || useDesign.getState().id !== this.#id) return;
    if (useSaving.getState().saving.at === 'failed') return;
    useSaving.setState({ saving: { at: 'waiting' } });
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.flush(), this.#savedText.length > LONG_TEXT ? LATER_MS : SOON_MS);
  }

  /** Saves the changes at once. Resolves when the host has accepted or refused them. */
  async flush(): Promise<void> {
    clearTimeout(this.#timer);
    await this.#running;
    this.#running = this.#save();
    await this.#running;
    this.#running = null;
  }

  /** Retries a failed save. */
  async again(): Promise<void> {
    useSaving.setState({ saving: { at: 'waiting' } });
    await this.flush();
  }

  async #save(): Promise<void> {
    const id = this.#id;
    const host = this.#host;
    const state = useDesign.getState();
    if (id === null || host === null || state.id !== id) return;
    const text = await textOf(state, this.#savedText.length);
    if (this.#id !== id) return;
    const edits = editsBetween(this.#savedText, text);
    if (edits.length === 0) {
      forgetKept(id);
      useSaving.setState({ saving: { at: 'saved', when: Date.now() } });
      return;
    }
    keepText(id, this.#version ?? '', text);
    useSaving.setState({ saving: { at: 'saving' } });
    try {
      for (const [i, edit] of edits.entries()) {
        const more = i < edits.length - 1;
        const { version } = await host.call('design.save', { id, base: this.#version, edit, more });
        if (version !== null) this.#version = version;
      }
      this.#savedText = text;
      forgetKept(id);
      useSaving.setState({ saving: { at: 'saved', when: Date.now() } });
      // Schedule another save if the design changed during this one.
      const now = useDesign.getState();
      if (now.id === id && currentTextChanged(now, state)) this.changed();
    } catch (thrown) {
      const error = thrown instanceof JetlabError ? thrown.toData() : toErrorData(thrown, 'design.save');
      useSaving.setState({ saving: { at: 'failed', error } });
    }
  }
}

type State = ReturnType<typeof useDesign.getState>;

/** Returns the design as YAML text. A large design is serialized in the worker, so that the page does not freeze. */
async function textOf(state: State, lengthBefore: number): Promise<string> {
  const design = state.typed === null ? state.history?.design : undefined;
  const printed = design && lengthBefore > LONG_TEXT ? await printBeside(design) : null;
  return printed ?? currentText(state);
}

function currentTextChanged(now: State, then: State): boolean {
  return now.typed !== then.typed || now.history?.design !== then.history?.design;
}

export const saver = new DesignSaver();

useDesign.subscribe((now, before) => {
  if (now.id !== null && now.id === before.id && currentTextChanged(now, before)) saver.changed();
});
