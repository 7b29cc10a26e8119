import { unitOf, formatValue } from '../../../model/lesson/format-value.ts';
import type { LessonValue } from '../../../model/lesson/lesson.ts';
import type { Value } from '../../../model/lesson/reading.ts';
import { measuresOf, type LessonState } from './lesson-state.ts';

/** Returns the measured value with this name, together with its unit and its formatted text. */
export function measured({ file, values }: LessonState, name: string): LessonValue {
  const from = measuresOf(file).find((item) => item.name === name);
  const value: Value = values.get(name) ?? null;
  const unit = from ? unitOf(from) : '';
  return { value, unit, text: formatValue(value, unit) };
}
