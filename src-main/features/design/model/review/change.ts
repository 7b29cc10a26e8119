/**
 * The risk levels of a change. `breaks`: a client stops working, data is lost, or the apply fails. `look`: a reviewer
 * should check the change.
 */
export const RISKS = ['breaks', 'look', 'safe'] as const;
export type Risk = (typeof RISKS)[number];

/** One difference between two versions of a design. */
export interface ReviewedChange {
  kind: 'subject' | 'placeholder' | 'stream' | 'consumer' | 'mapping' | 'role' | 'design';
  /** The name in the newer version, or in the older one if the item was removed. */
  name: string;
  /** The name of a renamed subject in the older version. */
  was?: string;
  what: 'added' | 'removed' | 'renamed' | 'widened' | 'narrowed' | 'changed';
  risk: Risk;
  text: string;
  /** The affected services. */
  affects: string[];
}

export function unique(names: readonly (string | undefined)[]): string[] {
  return [...new Set(names)].filter((name) => name !== undefined).toSorted();
}
