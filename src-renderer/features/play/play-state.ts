import { useEffect } from 'react';
import { create } from 'zustand';
import type { Design } from '#features/design/model/document.ts';
import type { MessageTrace, PlayStatus } from '#features/play/model/status.ts';
import { useCanvas } from '#renderer/features/canvas/drawing/canvas-state.ts';
import { shown } from '#renderer/features/design/document/design-files.ts';
import { saver } from '#renderer/features/design/document/design-saver.ts';
import { useLive } from '#renderer/features/design/view/live-state.ts';
import { useHost, useTopic, type HostClient } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';

/** How long the window keeps the samples of each line's number of waiting messages. */
export const HISTORY_MS = 30_000;

interface PlayState {
  /** The play status of the open design. It is kept after playing ends, until the user closes the balance table. */
  status: PlayStatus | null;
  /**
   * The path of the last message sent with `FollowMessage`, for the canvas to highlight. Steps that cannot be observed
   * are left out.
   */
  trace: MessageTrace | null;
  /** Recent samples, oldest first. Each maps the key of a balance row to its number of waiting messages. */
  history: readonly { at: number; waiting: ReadonlyMap<string, number | null> }[];
}

/**
 * A copy of the host's play status. It is in a store so that a component re-renders only when the part that it selects
 * changes.
 */
export const usePlay = create<PlayState>()(() => ({ status: null, trace: null, history: [] }));
usePlay.subscribe((state) => useLive.setState({ isPlayed: isPlaying(state) }));

export function isPlaying({ status }: Pick<PlayState, 'status'>): boolean {
  return status !== null && status.state !== 'ended';
}

export function closeBalance(): void {
  usePlay.setState({ status: null, trace: null, history: [] });
}

export function startPlay(host: HostClient, id: string): Promise<void> {
  return shown('Jetlab could not play the design', async () => {
    await saver.flush();
    await host.call('play.start', { source: { id } });
    announce('The design plays');
  });
}

export function stopPlay(host: HostClient): Promise<void> {
  return shown('Jetlab could not stop the design', async () => {
    await host.call('play.stop', null);
    announce('Stopped. The balance is closed.');
  });
}

/**
 * Keeps `usePlay` up to date while a design is open. While the design plays, also sends each edit of the design to the
 * host. Renders nothing.
 */
export function PlayLink({ id, design }: { id: string; design: Design }): null {
  const host = useHost();
  const status = useTopic('play.status', null) ?? null;
  useEffect(() => {
    const own = status?.designId === id ? status : null;
    // The host keeps reporting the status of its last run. Ignore that status if the run had already ended when the
    // design was opened.
    const isOld = own?.state === 'ended' && usePlay.getState().status === null;
    if (own?.state === 'playing')
      usePlay.setState(({ history }) => ({ status: own, trace: observedPath(own), history: extended(history, own) }));
    else usePlay.setState({ status: isOld ? null : own, trace: null, history: [] });
  }, [id, status]);
  useEffect(() => closeBalance, []);
  const isRunning = usePlay((state) => state.status?.state === 'playing');
  // Send no edit while the user is still naming a new box. Otherwise a consumer would be created under its default
  // name, and would read all messages before it is renamed.
  const isNamingNew = useCanvas((state) => state.isNamingNew);
  useEffect(() => {
    if (!isRunning || isNamingNew) return;
    void shown('The edit is not in effect', async () => {
      await saver.flush();
      if (usePlay.getState().status?.state === 'playing') await host.call('play.update', { source: { id } });
    });
  }, [host, id, design, isRunning, isNamingNew]);
  return null;
}

function observedPath({ trace }: PlayStatus): MessageTrace | null {
  return trace && { ...trace, steps: trace.steps.filter(({ outcome }) => outcome !== 'unknown') };
}

function extended(history: PlayState['history'], { measuredAt, balance }: PlayStatus): PlayState['history'] {
  const waiting = new Map(balance.map((row) => [row.key, row.waiting]));
  return [...history.filter(({ at }) => at < measuredAt && measuredAt - at <= HISTORY_MS), { at: measuredAt, waiting }];
}
