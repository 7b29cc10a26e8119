import { create } from 'zustand';
import type { Recording } from '#features/recording/model/recording.ts';
import { useMoment } from './moment.ts';
import { useTimeline } from './timeline.ts';

export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8, 16] as const;
export type Speed = (typeof SPEEDS)[number];

interface ReplayState {
  /**
   * The imported recording that is shown instead of this workspace's own data; `null` if none is open. It has its own
   * timeline and time range.
   */
  opened: Recording | null;
  isPlaying: boolean;
  speed: Speed;
  setPlaying(isPlaying: boolean): void;
  setSpeed(speed: Speed): void;
}

/**
 * The store for playback: the opened recording, whether it is playing, and the speed. The playback position is in
 * `moment.ts`.
 */
export const useReplay = create<ReplayState>()((set) => ({
  opened: null,
  isPlaying: false,
  speed: 1,
  setPlaying: (isPlaying) => set({ isPlaying }),
  setSpeed: (speed) => set({ speed }),
}));

/** Shows an imported recording from its beginning, with its own events. */
export function openReplay(recording: Recording, events: Parameters<typeof showEvents>[0]): void {
  showEvents(events);
  useReplay.setState({ opened: recording, isPlaying: false });
  useMoment.getState().showPast(recording.from);
}

/** Returns to the live state of this workspace. */
export function closeReplay(): void {
  useReplay.setState({ opened: null, isPlaying: false });
  useTimeline.getState().showOwn();
  useMoment.getState().backToLive();
}

function showEvents(events: Parameters<ReturnType<typeof useTimeline.getState>['showOther']>[0]): void {
  useTimeline.getState().showOther(events);
}
