import { formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import { shownCommand, type CommandTarget } from '#features/codegen/model/shown-command.ts';
import type { OutputOf } from '#features/contracts.ts';
import type { Design } from '#features/design/model/document.ts';
import { SILENT } from '../model/apply/apply-plan.ts';
import { endedSubjects, formatEnded } from '../model/apply/ended-subjects.ts';
import { mappedAwayText } from '../model/apply/mapped-away.ts';
import { formatFieldValue } from '../model/apply/sync.ts';
import { followedText } from '../model/rename/format.ts';
import type { Renaming } from '../model/rename/renaming.ts';
import type { ApplyReport, DesignStep } from '../model/reports.ts';

/**
 * The output of `jetlab design diff`.
 *
 * @param file the design's file
 */
export function differenceLines(
  { differences, steps, renames, mappedAway }: Omit<OutputOf<'design.compare'>, 'digest'>,
  { design, file, site }: { design: Design; file: string; site: CommandTarget },
  style: Style,
): string[] {
  const lines = differences.flatMap((difference): string[] => {
    const head = `${difference.kind} ${style.strong(difference.name)}`;
    switch (difference.state) {
      case 'same':
        return [];
      case 'plan-only':
        return [`${style.good('+')} ${head} is only in the design`];
      case 'live-only':
        return [`${style.faint('·')} ${head} is only in the lab; delete it with --remove`];
      case 'silent':
        return [`${style.late('?')} ${head} was not compared: ${SILENT}`];
      case 'differs':
        return [
          `${style.late('~')} ${head}`,
          ...difference.fields.flatMap((field) => [
            `    ${field.field}: ${[field.live, field.plan].map((value) => formatFieldValue(difference.kind, field.field, value)).join(' -> ')}`,
            ...(field.refused === null ? [] : [`      ${style.bad('refused')}: ${field.refused}`]),
            ...(field.loses === null ? [] : [`      ${style.late('loses')}: ${field.loses}`]),
          ]),
        ];
    }
  });
  const uncompared = differences.flatMap(({ kind, name, skipped }) =>
    skipped === undefined ? [] : `${style.late('?')} ${kind} ${style.strong(name)} was compared without ${skipped}`,
  );
  const end =
    steps.length === 0
      ? mappedAway.length + uncompared.length === 0
        ? 'The lab matches the design.'
        : 'There is nothing to apply.'
      : `To apply the design, Jetlab needs ${formatCountOf(steps.length, 'step')}.`;
  const ended = endedSubjects(design, differences).map(
    ({ subject, now, except }) =>
      `${style.late('!')} After an apply, no stream stores ${formatEnded({ subject, now, except })}. Applications that still publish there lose messages.` +
      (now === null ? '' : ` To rename it while they run: ${shownCommand(site, 'design', 'rename', subject, now)}`),
  );
  return [...lines, ...uncompared, ...ended, ...keptLines({ renames, mappedAway }, { file, site }, style), end];
}

/**
 * Lists the renames in progress, which applying the design leaves in place. Also lists the subjects that are not stored
 * because a subject mapping redirects them.
 */
export function keptLines(
  { renames, mappedAway }: Pick<OutputOf<'design.compare'>, 'renames' | 'mappedAway'>,
  { file, site }: { file: string; site: CommandTarget },
  style: Style,
): string[] {
  const command = ({ from, to }: Renaming, ...options: string[]): string =>
    shownCommand(site, 'design', 'rename', from, to, ...options);
  return [
    ...renames.map((rename) => {
      const way =
        rename.next === null
          ? `To change the design: ${command(rename, '--in', file)}`
          : `To go on: ${command(rename, '--next')}`;
      return `${style.faint('·')} ${followedText(rename)} ${way}`;
    }),
    ...mappedAway.map((item) => `${style.bad('!')} ${mappedAwayText(item)}`),
  ];
}

const OUTCOMES: Record<ApplyReport['outcome'], (what: string) => string> = {
  'nothing-to-do': (what) => `There was nothing to change for ${what}.`,
  applied: (what) => `Applied ${what}.`,
  refused: () => 'A step is refused. Nothing was changed.',
  'rolled-back': () => 'A step failed. Jetlab undid the earlier steps.',
  half: () => 'A step failed, and Jetlab could not undo all earlier steps. The lines above show which ones.',
};

/**
 * Formats the result of an apply, step by step.
 *
 * @param what names what was applied, for the end of a sentence: "the design"
 */
export function reportLines({ outcome, steps }: ApplyReport, style: Style, what = 'the design'): string[] {
  const words: Record<ApplyReport['steps'][number]['state'], string> = {
    done: style.good('done'),
    failed: style.bad('failed'),
    'not-done': style.faint('not done'),
    undone: style.late('undone'),
    'undo-failed': style.bad('undo failed'),
  };
  const lines = steps.flatMap((step) => [
    ...stepLines({ ...step, title: `${words[step.state]} ${step.title}` }),
    ...(step.error === null
      ? []
      : [`    ${step.error.message}${step.state === 'undo-failed' ? ` ${step.error.help}` : ''}`]),
  ]);
  return [...lines, OUTCOMES[outcome](what)];
}

export function stepLines({ title, refused, loses, irreversible }: DesignStep): string[] {
  return [
    title,
    ...refused.map((why) => `    refused: ${why}`),
    ...loses.map((lost) => `    loses: ${lost}`),
    ...(irreversible === null ? [] : [`    cannot be undone: ${irreversible}`]),
  ];
}
