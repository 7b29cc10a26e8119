import { tokenOf } from '#basics/subject/tokens.ts';
import type { Design, Placeholder } from '../document.ts';
import type { EditStep } from './change.ts';

/**
 * If the token is a `{placeholder}` that the design lacks, returns the step that adds it, so that the user can set its
 * type.
 */
export function addPlaceholder(design: Design, token: string, values: readonly string[] = []): EditStep[] {
  const { is, name } = { name: '', ...tokenOf(token) };
  if (is !== 'placeholder' || design.placeholders.some((placeholder) => placeholder.name === name)) return [];
  const made: Placeholder =
    values.length > 0 ? { name, type: 'enum', values: [...new Set(values)] } : { name, type: 'string' };
  return [{ list: 'placeholders', at: design.placeholders.length, remove: 0, insert: [made] }];
}
