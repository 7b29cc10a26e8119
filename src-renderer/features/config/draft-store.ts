import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { own, withField, type Config } from './config-draft.ts';
import { problemId, type FormProblem } from './problem.ts';

/** A configuration while it is edited, and the user's progress in the form. */
export interface DraftState<Step extends string> {
  /** Whether the user has chosen a starting point for the form, such as a template. */
  hasBegun: boolean;
  config: Config;
  /** The configuration that the form started with. Changed fields are marked by comparing with it. */
  base: Config;
  step: Step;
  visited: ReadonlySet<Step>;
  /** The configuration at the start of the current step. The code panel marks the changes since then. */
  atStep: Config;
  /** The fields that the user has visited. The form shows errors only for these fields. */
  touched: ReadonlySet<string>;
  /** The error for each typed text that cannot be parsed, by the path of its field. */
  unreadable: Readonly<Record<string, string>>;
  /** The `problemId` of each piece of advice that the user has dismissed. */
  kept: ReadonlySet<string>;
  /** The purpose of the stream or consumer, if the user chose one. */
  intent: string | null;

  begin: (start: { config: Config; base?: Config; intent?: string | null }) => void;
  set: (name: string, value: unknown) => void;
  replace: (config: Config) => void;
  setUnreadable: (path: string, text: string | null) => void;
  touch: (...names: string[]) => void;
  go: (step: Step) => void;
  /**
   * Applies a remedy for a problem by setting the fields in `patch`. An empty patch changes nothing and dismisses the
   * problem.
   */
  takeWay: (problem: FormProblem, patch: Readonly<Record<string, unknown>>) => void;
  clear: () => void;
}

export type DraftStore<Step extends string> = UseBoundStore<StoreApi<DraftState<Step>>>;

/**
 * Creates the store for a form's draft. Create it outside the component if the draft must survive a visit to another
 * screen.
 */
export function createDraft<Step extends string>(first: Step): DraftStore<Step> {
  const nothing = {
    hasBegun: false,
    config: {},
    base: {},
    step: first,
    visited: new Set([first]),
    atStep: {},
    touched: new Set<string>(),
    unreadable: {},
    kept: new Set<string>(),
    intent: null,
  };
  return create<DraftState<Step>>((set) => ({
    ...nothing,
    begin: ({ config, base = {}, intent = null }) =>
      set({ ...nothing, hasBegun: true, config, base, intent, atStep: config }),
    set: (name, value) =>
      set((state) => {
        const before = own(state.config, name);
        const isRemoved =
          value == null || (Array.isArray(value) && Array.isArray(before) && value.length < before.length);
        // When an object or a list item is removed, drop the parse errors of the field's nested values too. Their
        // inputs disappear, so the user could not correct them.
        const nested = isRemoved ? Object.keys(state.unreadable).filter((path) => path.startsWith(`${name}.`)) : [];
        return { config: withField(state.config, name, value), unreadable: without(state.unreadable, name, ...nested) };
      }),
    replace: (config) => set({ config }),
    setUnreadable: (path, text) =>
      set((state) => {
        if ((own(state.unreadable, path) ?? null) === text) return state;
        const { [path]: _old, ...rest } = state.unreadable;
        return { unreadable: text === null ? rest : { ...rest, [path]: text } };
      }),
    touch: (...names) =>
      set((state) =>
        names.every((name) => state.touched.has(name)) ? state : { touched: new Set([...state.touched, ...names]) },
      ),
    go: (step) => set((state) => ({ step, visited: new Set([...state.visited, step]), atStep: state.config })),
    takeWay: (problem, patch) =>
      set((state) => {
        const entries = Object.entries(patch);
        if (entries.length === 0) return { kept: new Set([...state.kept, problemId(problem)]) };
        return {
          config: entries.reduce((config, [name, value]) => withField(config, name, value), state.config),
          unreadable: without(state.unreadable, ...Object.keys(patch)),
        };
      }),
    clear: () => set(nothing),
  }));
}

/**
 * Removes the parse errors of these fields, but not those of their nested values. Call it when the fields get a new
 * value.
 */
function without(unreadable: Readonly<Record<string, string>>, ...names: string[]): Record<string, string> {
  return Object.fromEntries(Object.entries(unreadable).filter(([path]) => !names.includes(path)));
}
