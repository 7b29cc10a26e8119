import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import type { ValueOf } from '#features/contracts.ts';
import { contentsOf, describeLacks } from '../model/contents.ts';

/** Formats the output of `jetlab state list`. */
export function stateLines(list: ValueOf<'labState.list'>, style: Style): string[] {
  const current = (id: string) => (list.current?.id === id ? 'saved or loaded last' : '');
  const saved =
    list.states.length === 0
      ? ['No saved states. Save one with `jetlab state save NAME`.']
      : table(
          [
            { title: 'STATE' },
            { title: 'SAVED' },
            { title: 'STREAMS', align: 'right' },
            { title: 'MESSAGES', align: 'right' },
            { title: 'BYTES', align: 'right' },
            { title: '' },
          ],
          list.states.map((state) => [
            style.strong(state.name),
            new Date(state.savedAt).toISOString().slice(0, 19).replace('T', ' '),
            formatCount(contentsOf(state).streams),
            formatCount(contentsOf(state).messages),
            formatBytes(state.bytes),
            [current(state.id), describeLacks(state)].filter(Boolean).join('; '),
          ]),
        );
  const readyMade = table(
    [{ title: 'READY-MADE' }, { title: 'TITLE' }, { title: '' }],
    list.readyMade.map(({ id, title }) => [style.strong(id), title, current(id)]),
  );
  const usage = `Lab states use ${formatBytes(list.bytes)} of ${formatBytes(list.budget)}.`;
  return [...saved, '', ...readyMade, '', usage];
}
