import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { nameOfAsset } from '../model/asset.ts';
import type { Shown } from '../model/for-target.ts';
import type { Troubles } from '../model/troubles.ts';

/** Formats the output of `jetlab why` without an argument: a line for each asset with a warning, the worst first. */
export function troubleLines(troubles: Shown<Troubles>, style: Style): string[] {
  const { findings, streams, diagnosed, notes, unchecked } = troubles;
  const rows = findings.map(({ severity, about, cause }) => [
    (severity === 'critical' ? style.bad : style.late)(severity),
    nameOfAsset(about),
    cause,
  ]);
  const rest = [
    notes > 0 && formatCountOf(notes, 'note'),
    unchecked > 0 && `${formatCountOf(unchecked, 'check')} that could not be made`,
  ].filter(Boolean);
  const closing = [
    findings.length > 0 && 'Ask jetlab why with a name for the action that ends it.',
    diagnosed < streams &&
      `${formatCount(streams - diagnosed)} of ${formatCountOf(streams, 'stream')} had only the checks of an audit.`,
    rest.length > 0 && `jetlab audit shows ${rest.join(' and ')}.`,
  ].filter(Boolean);
  return [
    ...(rows.length === 0
      ? [
          `Nothing wrong found in ${unchecked === 0 ? 'the servers and in ' : ''}${formatCountOf(diagnosed, 'stream')} with ${diagnosed === 1 ? 'its' : 'their'} consumers.`,
        ]
      : table([{ title: 'SEVERITY' }, { title: 'ABOUT' }, { title: 'CAUSE' }], rows)),
    ...(closing.length === 0 ? [] : ['', style.faint(closing.join(' '))]),
  ];
}
