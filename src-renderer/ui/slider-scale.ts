/** The scale of a slider: positions on the track, step sizes, and the text of a value. */
export interface SliderScale {
  /** The value that means "no effect". May be Infinity. */
  neutral: number;
  /** Converts a value to its position on the track: 0 at the left end, 1 at the right. */
  toShare(value: number): number;
  fromShare(share: number): number;
  /** Returns `value` moved by this many steps, clamped to the slider's limits. */
  step(value: number, steps: number): number;
  /** Formats a value, such as "+120 ms" or "no limit". */
  format(value: number): string;
  /** Reads a typed value; `null` if it is invalid. */
  parse(text: string): number | null;
}

/** Whether the value differs from the neutral one. */
export function isSet(scale: SliderScale, value: number): boolean {
  return value !== scale.neutral;
}
