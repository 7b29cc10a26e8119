import { createElement, type ComponentType } from 'react';
import type { Recording } from '#features/recording/model/recording.ts';
import type { HostClient } from '#renderer/host/index.ts';

/** A subject that completes the typed text. */
export interface Completion {
  subject: string;
  /**
   * Where the suggestion comes from, as shown to the user: a stream's name, or a design's name followed by the
   * subject's purpose.
   */
  from: string;
}

/**
 * Slots are the named places in screens where an optional feature can insert a component. This lists them, with the
 * props that the component gets.
 */
export interface SlotProps {
  /**
   * `steps.more` is among the buttons that the load panel shows in a lab without streams. `failover.more` is at the end
   * of the failover guide.
   */
  'steps.more': object;
  'failover.more': object;
  /**
   * The button that opens the designer from the first steps for new users. If no feature fills this slot, that step is
   * not offered.
   */
  'steps.draw': { onDone: () => void };
  /** A row below every screen. */
  'screen.below': object;
  /** After the name of the lab, at the top of the window. */
  'lab.name': object;
  /** In the panel that opens when the user clicks the lab's name, below the lab's addresses. */
  'lab.more': { onDone: () => void };
  /** A section of the settings, before the keyboard shortcuts. */
  'settings.more': object;
  /** Among the buttons above the list of streams, if there are streams. */
  'streams.more': object;
  /** In the row of a connected program that Jetlab can watch, before its other buttons. */
  'program.more': { program: string };
  /** In the bar above the calls of one program. */
  'calls.more': { program: string };
  /** Beside the buttons that open a recording. */
  'recordings.open': { onOpen: (read: () => Promise<Recording>) => void };
  /** On the start page for a new stream, or for a new consumer of `stream`, beside the other starting points. */
  'config.begin': {
    what: 'stream' | 'consumer';
    stream?: string;
    onBegin: (config: Record<string, unknown>) => void;
  };
}

/** The slots that take a function. A feature adds slots of its own to this list or the one above by `declare module`. */
export interface SlotFunctions {
  /** Further completions for subject fields. */
  'subject.complete': (host: HostClient, typed: string) => Promise<Completion[]>;
}

export type Slots = { [K in keyof SlotProps]: ComponentType<SlotProps[K]> } & SlotFunctions;

const filled: Partial<Slots> = {};

/** Registers the components of a feature for slots. Call it before the first render. */
export function fillSlots(slots: Partial<Slots>): void {
  Object.assign(filled, slots);
}

/** Renders the component that a feature has put into a slot, or nothing. The screen does not know that component. */
export function Slot<K extends keyof SlotProps>({ name, ...props }: { name: K } & SlotProps[K]) {
  const part = filled[name] as ComponentType<object> | undefined;
  return part === undefined ? null : createElement(part, props);
}

export function isSlotFilled(name: keyof SlotProps): boolean {
  return name in filled;
}

/** Returns the function that a feature has put into a slot. */
export function inSlot<K extends keyof SlotFunctions>(name: K): SlotFunctions[K] | undefined {
  const functions: Partial<SlotFunctions> = filled;
  return functions[name];
}
