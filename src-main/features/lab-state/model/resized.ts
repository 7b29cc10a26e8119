import { z } from 'zod';
import { describeLostPositions } from '#features/stream/model/source-position.ts';
import { describeKept } from './contents.ts';
import { LabState } from './lab-state.ts';

/** What happened to the data when the lab got another shape. */
export const Resized = z.object({
  /** The earlier lab, as a saved state. */
  kept: z.array(LabState),
  /** The streams in memory that moved without their messages, as on servers before 2.15. */
  emptied: z.array(z.string()),
  /** The streams of edges that the new lab does not have. They exist only in the saved state. */
  left: z.array(z.string()),
  /** The memory streams on edges that the new lab does not have. A saved state cannot hold them, so they are deleted. */
  lost: z.array(z.string()).optional(),
  /** The empty streams that copy the messages of their sources again. */
  recopied: z.array(z.string()).optional(),
});
export type Resized = z.infer<typeof Resized>;

/** Says where the earlier lab is, and which streams did not move completely. One sentence or two for each. */
export function describeResized({ kept, emptied, left, lost = [], recopied = [] }: Resized): string[] {
  return [
    ...kept.map((state) => describeKept('The earlier lab', state)),
    ...emptied.map((stream) => `${stream} is stored in memory, so it moved without its messages.`),
    ...recopied.map(describeLostPositions),
    ...left.map((stream) => `${stream} belongs to an edge that the lab no longer has. It is in the saved lab.`),
    ...lost.map(
      (stream) =>
        `${stream} was stored in memory on an edge that the lab no longer has. It is deleted with its messages.`,
    ),
  ];
}
