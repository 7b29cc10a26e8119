import { create } from 'zustand';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { addLive, addRange, EMPTY_LOG, type EventLog } from './event-log.ts';

/** This window's copy of the timeline's events, and the selected event. */
interface TimelineState {
  /** The events that the timeline shows: those of this workspace, or those of an imported recording. */
  log: EventLog;
  /** The events of this workspace. They keep arriving while an imported recording is shown. */
  own: EventLog;
  /**
   * The id of the selected event; `null` for none. The timeline then shows the newest event, not counting advisories
   * and short publish gaps.
   */
  selected: number | null;
  receive(batch: readonly TimelineEvent[], restarted: boolean): void;
  receiveRange(from: number, batch: readonly TimelineEvent[]): void;
  select(id: number | null): void;
  /**
   * Shows the events of an imported recording instead of this workspace's. `events` must be all of the recording's
   * events.
   */
  showOther(events: readonly TimelineEvent[]): void;
  showOwn(): void;
}

export const useTimeline = create<TimelineState>()((set) => ({
  log: EMPTY_LOG,
  own: EMPTY_LOG,
  selected: null,
  receive: (batch, restarted) => set((s) => withOwn(s, addLive(s.own, batch, restarted))),
  receiveRange: (from, batch) => set((s) => withOwn(s, addRange(s.own, from, batch))),
  select: (selected) => set({ selected }),
  showOther: (events) => set({ log: addRange(EMPTY_LOG, 0, events), selected: null }),
  showOwn: () => set((s) => ({ log: s.own, selected: s.log === s.own ? s.selected : null })),
}));

function withOwn(state: TimelineState, own: EventLog): Partial<TimelineState> {
  return state.log === state.own ? { own, log: own } : { own };
}
