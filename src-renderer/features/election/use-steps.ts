import { useCallback, useEffect, useState } from 'react';
import type { ElectionStep } from '#features/election/model/steps.ts';
import { ELECTION } from '#renderer/state/paths.ts';
import { partsOf, redirect, usePath } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { paceOf, type Slowdown } from './pace.ts';

/**
 * Holds the state of an election replay: the current step, and whether it is playing. The step is stored in the URL, so
 * that the audience window shows the same one.
 */
export function useSteps(steps: readonly ElectionStep[]) {
  const asked = Number(partsOf(usePath())[2] ?? 1) - 1;
  const index = Math.min(Math.max(0, Number.isInteger(asked) ? asked : 0), Math.max(0, steps.length - 1));
  const [isPlaying, setPlaying] = useState(false);
  const [slowdown, setSlowdown] = useState<Slowdown>(50);
  const isLast = index >= steps.length - 1;
  const { travelMs, stayMs } = paceOf(steps, index, slowdown);
  const sentenceAt = (to: number) => steps[to]?.sentence ?? '';

  const show = useCallback((to: number, sentence: string) => {
    redirect(`${ELECTION}/${to + 1}`);
    announce(sentence);
  }, []);
  const next = sentenceAt(index + 1);
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => (isLast ? setPlaying(false) : show(index + 1, next)), stayMs);
    return () => clearTimeout(timer);
  }, [isPlaying, isLast, index, stayMs, next, show]);

  return {
    index,
    isLast,
    isPlaying,
    slowdown,
    travelMs,
    setSlowdown,
    /** Goes to a step and stops playing, so that the user can read it. */
    go(to: number) {
      setPlaying(false);
      show(to, sentenceAt(to));
    },
    play() {
      if (isLast) show(0, sentenceAt(0));
      setPlaying(!isPlaying || isLast);
    },
  };
}
