import type { Design } from '../document.ts';
import type { Change } from '../edit/change.ts';
import type { ElementId, System } from '../system/system.ts';

/*
 * Edits that connect the services, subjects, streams and consumers of a design. Each is offered with its effect, or
 * refused with a reason. The fixes of the lint, designs from programs and the gestures of the canvas build on them.
 */

/** The design that a gesture edits, with the services, streams and routes derived from it. See `canvasOf`. */
export interface Canvas {
  design: Design;
  system: System;
}

/**
 * The kinds of box that the user can add. `service` and `reader` both add a service, and differ only in where it is
 * shown until it has a line: `service` in the column of publishers, `reader` in the column of readers.
 */
export type BoxKind = 'service' | 'reader' | 'subject' | 'stream' | 'consumer' | 'bucket' | 'object-store';

/** The result of a gesture. */
export interface Edit {
  change: Change;
  /** The element that the gesture has created or renamed, for the window to select. */
  element: ElementId | null;
  /** Set if `element` is new and has a default name, although the line ended on a box. */
  needsName?: boolean;
}

/** An edit of the design that the canvas offers for a gesture, such as a drag. */
export interface Offer {
  /** A short text shown on the box under the pointer: "Add to the filter of billing". */
  label: string;
  /**
   * The full description of the effect, worded to follow "Release to …": "let billing read orders.paid from ORDERS".
   */
  effect: string;
  /** For a line to a service, how the service then gets the messages. */
  way?: 'core' | 'queue' | 'reply' | 'consumer' | 'own-subject';
  /** Computes the edit. It is computed lazily, because a drag collects the offers of every box but applies only one. */
  edit(): Edit;
}

/** Why a gesture is not possible, and what to draw instead. */
export interface Refusal {
  reason: string;
  instead: string | null;
  /**
   * Whether the server would refuse the result. If not, the refusal is Jetlab's own, for example because a filter would
   * become wider.
   */
  isOfServer: boolean;
  /** For a line that exists already, the edits that give it another meaning. */
  others?: () => Offer[];
}

/** The offers of a gesture, with the default offer first, or the reason why the gesture is refused. */
export type OffersOrRefusal = { offers: readonly [Offer, ...Offer[]] } | { refusal: Refusal };

/**
 * A line on the canvas, which represents one decision in the design. Messages flow from `from` to `to`, and the kinds
 * of the two elements give the meaning: a line from a service to a subject means that the service publishes the
 * subject.
 */
export interface Line {
  from: ElementId;
  to: ElementId;
}
