import { create } from 'zustand';
import { navigate } from '#renderer/state/route.ts';
import { pathOfDesign } from '../designer-path.ts';
import { useDesign } from '../document/design-state.ts';

interface AdviceScope {
  /** The subject prefix that the stream proposals are for; empty for the whole design. */
  branch: string;
  /**
   * What a proposal may change. With `all`, it may replace the design's existing streams. With `new`, it only adds
   * streams.
   */
  changes: 'all' | 'new';
}

export const useAdviceBranch = create<AdviceScope>()(() => ({ branch: '', changes: 'all' }));

/** Opens the view that proposes streams for the subjects of the open design. */
export function showAdvice(branch: string, changes: AdviceScope['changes'] = 'all'): void {
  const { id } = useDesign.getState();
  useAdviceBranch.setState({ branch, changes });
  if (id !== null) navigate(pathOfDesign(id, 'streams'));
}
