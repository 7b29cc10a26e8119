import { z } from 'zod';
import { describeKept } from './contents.ts';
import { LabState } from './lab-state.ts';

/** What happened to the data when the lab got another shape. */
export const Resized = z.object({
  /** The earlier lab, as a saved state. */
  kept: z.array(LabState),
  /**
   * The memory streams that moved without their messages, because servers before 2.15 cannot back up a memory stream.
   */
  emptied: z.array(z.string()),
  /**
   * The streams that were not moved, because they were on an edge site that the new lab does not have. They exist only
   * in the saved state.
   */
  left: z.array(z.string()),
  /**
   * The memory streams that were on an edge site that the new lab does not have, and whose server could not back them
   * up. They are deleted.
   */
  lost: z.array(z.string()).optional(),
  /**
   * The streams that will copy their sources from the start again. They were empty, so they had no message that records
   * how far they had copied.
   */
  recopied: z.array(z.string()).optional(),
  /** The consumers that deliver acked messages again, as `STREAM/NAME`, because their acks could not be kept. */
  rewound: z.array(z.string()).optional(),
  /** The streams that lost a `node:` tag of their placement, because the lab no longer has that node. */
  unplaced: z.array(z.string()).optional(),
  /** The streams and consumers that were not yet on all their replicas when Jetlab stopped waiting. */
  unreplicated: z.array(z.string()).optional(),
});
export type Resized = z.infer<typeof Resized>;

/** Returns sentences that name the saved state of the earlier lab, and each stream that did not move completely. */
export function describeResized(resized: Resized): string[] {
  const { kept, emptied, left, lost = [], recopied = [], rewound = [], unplaced = [], unreplicated = [] } = resized;
  return [
    ...kept.map((state) => describeKept('The earlier lab', state)),
    ...emptied.map((stream) => `${stream} is stored in memory, so it moved without its messages.`),
    ...recopied.map((stream) => `${stream} was empty, so it copies the messages of its sources again.`),
    ...rewound.map((consumer) => `${consumer} delivers the acked messages above its ack floor again.`),
    ...unplaced.map((stream) => `${stream} has lost its placement on a node that the lab no longer has.`),
    ...unreplicated.map(
      (label) => `${label} is not yet on all its replicas. Until it is, the loss of its leader loses data.`,
    ),
    ...left.map((stream) => `${stream} belongs to an edge that the lab no longer has. It is in the saved lab.`),
    ...lost.map(
      (stream) =>
        `${stream} was stored in memory on an edge that the lab no longer has. It is deleted with its messages.`,
    ),
  ];
}
