import { create } from 'zustand';
import type { Move } from '#features/design/model/move/move-subjects.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { useDesign } from './design-state.ts';

interface Question {
  move: Move;
  accept(): void;
}

/** The edit that waits for the user's consent, because it changes more than it names. */
export const useMoveQuestion = create<{ question: Question | null }>()(() => ({ question: null }));

export const dismissMove = (): void => useMoveQuestion.setState({ question: null });

/** Makes an edit that gives subjects other names. If it cannot keep everything, the user is asked first. */
export function makeMove(move: Move, after: () => void = () => {}): void {
  const { history } = useDesign.getState();
  const accept = (): void => {
    dismissMove();
    // The file can have changed on disk while the question was open.
    if (useDesign.getState().history !== history) return announce('Not changed, because the design has changed.');
    useDesign.getState().change(move);
    after();
    announce(move.title);
  };
  if (move.sideEffects.length === 0) accept();
  else useMoveQuestion.setState({ question: { move, accept } });
}
