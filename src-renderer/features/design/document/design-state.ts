import { create } from 'zustand';
import type { Design, PlannedSubject } from '#features/design/model/document.ts';
import { changeBetween, type Change } from '#features/design/model/edit/change.ts';
import { printChanged, type DesignText } from '#features/design/model/text/keep-lines.ts';
import { parseDesign, type DesignProblem } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { doChange, nextTitles, redo, startHistory, undo, type History } from './history.ts';

/** The selected part of a design. All views and the inspector share this selection. */
export type Chosen =
  /** A branch or a subject, by the path of its tokens. */
  | { kind: 'branch'; path: string }
  | ({ kind: 'service' | 'stream' | 'placeholder' | 'role' | 'schema' } & Named)
  | ({ kind: 'consumer'; stream: string } & Named)
  | { kind: 'mapping'; at: number }
  /** The settings of the whole design: limits, rules, notes. */
  | { kind: 'whole' };

interface Named {
  name: string;
  /**
   * The item's original name, if it was renamed while selected. The inspector uses it as the React key, so that a
   * rename does not reset the form.
   */
  chosenAs?: string;
}

/** The YAML text of a design, with the problems found when parsing it. */
export interface TypedText {
  text: string;
  problems: readonly DesignProblem[];
  /** Whether the text could not be parsed as a design. */
  isBroken: boolean;
}

interface DesignState {
  /** The file that is open; `null` for none. */
  id: string | null;
  history: History | null;
  /**
   * The YAML text as it was loaded or typed. `null` after an edit in another view, because the text must then be
   * generated from the design.
   */
  typed: TypedText | null;
  /**
   * The last valid YAML text. When the text is generated again, its unchanged lines are reused, so that the user's
   * formatting survives.
   */
  source: DesignText | null;
  /**
   * The number of problems found when the YAML text was last parsed. Invalid values are kept, and are visible only in
   * the Text view.
   */
  textProblems: number;
  chosen: Chosen | null;
  /** The paths of the selected branches while several are selected, so that one edit can apply to all of them. */
  also: ReadonlySet<string>;
  folded: ReadonlySet<string>;

  /** Opens a design from its YAML text. If the text is invalid, the user can correct it in the Text view. */
  open(id: string, text: string): void;
  renamed(id: string): void;
  close(): void;
  /**
   * Applies YAML text as one change of the design. An invalid text is kept in `typed`, but does not change the design.
   */
  type(text: string): void;
  /** Discards the invalid YAML text, and goes back to the last valid design. */
  dropTyped(): void;
  /** Applies a change. Consecutive changes with the same `mergeKey` are one step for undo. */
  change(change: Change, mergeKey?: string): void;
  undo(): void;
  redo(): void;
  choose(chosen: Chosen | null): void;
  /** Applies a change that renames the selected item, and keeps the item selected. */
  renameChosen(change: Change, name: string): void;
  /** Adds a branch to the selection, or removes it. */
  chooseAlso(path: string): void;
  chooseAll(paths: Iterable<string>, chosen: string): void;
  fold(path: string, fold: boolean): void;
  foldAll(paths: ReadonlySet<string>): void;
}

const NONE: ReadonlySet<string> = new Set();

/** The design that this window edits. The host holds its text, and receives every change a moment later. */
export const useDesign = create<DesignState>()((set, get) => ({
  id: null,
  history: null,
  typed: null,
  source: null,
  textProblems: 0,
  chosen: null,
  also: NONE,
  folded: NONE,

  open(id, text) {
    const { design, problems, locate } = parseDesign(text);
    const history = design ? startHistory(design) : null;
    const source = design && { text, design, locate };
    const typed = { text, problems, isBroken: !design };
    set({ id, history, typed, source, textProblems: problems.length, chosen: null, also: NONE, folded: NONE });
  },
  renamed: (id) => set({ id }),
  close: () => set({ id: null, history: null, typed: null, source: null, chosen: null, also: NONE, folded: NONE }),
  change(change, mergeKey) {
    const { history, typed } = get();
    if (!history) return;
    if (typed?.isBroken) {
      describeBroken(typed);
      return;
    }
    const next = doChange(history, change, mergeKey ?? null);
    if (next !== history) set({ history: next, typed: null });
  },
  type(text) {
    const { history } = get();
    const { design, problems, locate } = parseDesign(text);
    const typed = { text, problems, isBroken: !design };
    const textProblems = problems.length;
    if (!design) {
      set({ typed, textProblems });
      return;
    }
    const next = history
      ? doChange(history, changeBetween(history.design, design, 'Edit the text'), 'text')
      : startHistory(design);
    set({ typed, textProblems, history: next, source: { text, design: next.design, locate } });
  },
  dropTyped: () => set({ typed: null }),
  undo: () => step(get(), set, 'undo'),
  redo: () => step(get(), set, 'redo'),
  choose: (chosen) => set((now) => ({ chosen: isSameItem(now.chosen, chosen) ? now.chosen : chosen, also: NONE })),
  renameChosen(change, name) {
    const { chosen } = get();
    get().change(change);
    if (chosen && 'name' in chosen) set({ chosen: { ...chosen, name, chosenAs: chosen.chosenAs ?? chosen.name } });
  },
  chooseAlso: (path) =>
    set(({ also, chosen }) => {
      const next = new Set(also);
      if (chosen?.kind === 'branch') next.add(chosen.path);
      if (next.has(path) && next.size > 1) next.delete(path);
      else next.add(path);
      return { also: next, chosen: { kind: 'branch', path } };
    }),
  chooseAll: (paths, chosen) => set({ also: new Set(paths), chosen: { kind: 'branch', path: chosen } }),
  fold: (path, fold) =>
    set(({ folded }) => {
      const next = new Set(folded);
      if (fold) next.add(path);
      else next.delete(path);
      return { folded: next };
    }),
  foldAll: (folded) => set({ folded }),
}));

/**
 * Whether `a` and `b` select the same named item. If the user selects an item again, its `chosenAs` must be kept. That
 * is the React key of the inspector's form, which would otherwise remount and lose the focus.
 */
function isSameItem(a: Chosen | null, b: Chosen | null): boolean {
  const keyOf = (chosen: Chosen | null) =>
    chosen && 'name' in chosen ? [chosen.kind, 'stream' in chosen ? chosen.stream : '', chosen.name].join(' ') : null;
  return keyOf(a) !== null && keyOf(a) === keyOf(b);
}

function step(
  { history, typed, chosen }: DesignState,
  set: (state: Partial<DesignState>) => void,
  direction: 'undo' | 'redo',
): void {
  if (!history) return;
  if (typed?.isBroken) {
    describeBroken(typed);
    return;
  }
  const title = nextTitles(history)[direction];
  if (title === null) {
    announce(direction === 'undo' ? 'Nothing to undo' : 'Nothing to redo');
    return;
  }
  const next = direction === 'undo' ? undo(history) : redo(history);
  set({ history: next, typed: null, chosen: followed(chosen, history.design, next.design) });
  announce(`${direction === 'undo' ? 'Undone' : 'Redone'}: ${title}`);
}

/**
 * Returns what is selected after an edit. A branch that the edit renames or moves stays selected under its new path.
 */
export function followed(chosen: Chosen | null, before: Design, after: Design): Chosen | null {
  if (chosen?.kind !== 'branch') return chosen;
  const isUnder = ({ subject }: PlannedSubject) => `${subject}.`.startsWith(`${chosen.path}.`);
  const at = before.subjects.findIndex(isUnder);
  const was = before.subjects[at];
  const is = after.subjects[at];
  if (!was || !is || after.subjects.some(isUnder) || after.subjects.length !== before.subjects.length) return chosen;
  const below = was.subject.slice(chosen.path.length);
  return {
    kind: 'branch',
    path: is.subject.endsWith(below) ? is.subject.slice(0, is.subject.length - below.length) : is.subject,
  };
}

/**
 * Returns the YAML of the open design: the loaded or typed text, or after other edits a text generated from the design.
 * Empty if no design is open.
 */
export function currentText({ typed, history, source }: Pick<DesignState, 'typed' | 'history' | 'source'>): string {
  if (typed) return typed.text;
  if (!history) return '';
  return source ? printChanged(source, history.design) : printDesign(history.design);
}

/** Warns the user that the YAML text is invalid, and that an edit in another view would overwrite it. */
function describeBroken({ problems }: TypedText): void {
  toast({
    tone: 'late',
    title: 'The text of this design has errors',
    text: `Correct ${counted(problems.length, 'problem')} in the Text view, or return to the last valid text.`,
  });
}
