import type { ElementId } from '#features/design/model/system/system.ts';

/** Which part of the system the map shows, and how. */
export interface Framing {
  by: 'flow' | 'domain' | 'service';
  /** The parts that the user has zoomed into, each inside the previous one. */
  trail: readonly Step[];
  /** Whether to show every row, even if the map must then scroll. */
  showsAll: boolean;
}

interface Step {
  label: string;
  holds: readonly ElementId[];
}

export const WHOLE: Framing = { by: 'domain', trail: [], showsAll: false };
