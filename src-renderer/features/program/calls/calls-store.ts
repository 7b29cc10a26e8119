import { create } from 'zustand';
import type { CallFilter } from '#broker/observe/call/model/call-log.ts';
import type { CallKind } from '#broker/observe/call/model/call.ts';

interface CallsView {
  search: string;
  kind: CallKind | null;
  isErrorsOnly: boolean;
  showsFolded: boolean;
  /** The calls that prove a mistake, while the list shows only these. */
  evidence: { title: string; ids: number[] } | null;
  /** The id of the newest call at the time of the pause. */
  pausedAt: number | null;
  isFollowing: boolean;
  selected: number | null;
}

/** What the tab Programs shows. It stays while the user is on another screen. */
export const useCalls = create<CallsView>()(() => ({
  search: '',
  kind: null,
  isErrorsOnly: false,
  showsFolded: false,
  evidence: null,
  pausedAt: null,
  isFollowing: true,
  selected: null,
}));

/** Changes the filter. The list then shows its newest calls. */
export function filterCalls(change: Partial<CallsView>): void {
  useCalls.setState({ evidence: null, isFollowing: true, ...change });
}

/** The filter for the host. A text with a wildcard token is a subject. */
export function filterOf(view: CallsView, program: string | null): CallFilter {
  if (view.evidence !== null) return { ids: view.evidence.ids };
  const text = view.search.trim().slice(0, 200);
  const isPattern = /^\S+$/.test(text) && /(?:^|\.)(?:\*(?:\.|$)|>$)/.test(text);
  return {
    ...(program !== null && { program }),
    ...(text !== '' && (isPattern ? { subject: text } : { search: text })),
    ...(view.kind !== null && { kind: view.kind }),
    ...(view.isErrorsOnly && { errors: true }),
    ...(view.showsFolded && { all: true }),
    ...(view.pausedAt !== null && { untilId: view.pausedAt }),
  };
}
