import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { updateItem, updateSubjects } from '#features/design/model/edit/items.ts';
import { LintSession } from '#features/design/model/lint/lint-session.ts';
import { renameToken } from '#features/design/model/move/branches.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { tokenTreeOf } from '#features/design/model/tree/token-tree.ts';
import { madeUp } from './made-up-design.ts';
import { spread } from './statistics.ts';

/**
 * Measures the designer's rules: linting a whole design, linting again after one edit, opening a large file, and
 * finding subject collisions (compared with checking every pair).
 */
export function design({ rounds }: { rounds: number }): Promise<object> {
  const large = madeUp(10_000, 100, 500);
  const huge = printDesign(madeUp(100_000, 100, 500));
  const full: number[] = [];
  const edit: number[] = [];
  const rename: number[] = [];
  const streamEdit: number[] = [];
  const consumerEdit: number[] = [];
  const move: number[] = [];
  const open: number[] = [];
  const print: number[] = [];
  const fast: number[] = [];
  const naive: number[] = [];
  for (let round = 0; round < rounds + 1; round += 1) {
    const session = new LintSession();
    full.push(timed(() => session.lint(large)));
    const one = applyChange(
      large,
      updateSubjects(large, [5_000 + round], { durability: 'loss-tolerant', rate: round }),
    ).design;
    edit.push(timed(() => session.lint(one)));
    const renamed = applyChange(one, updateSubjects(one, [6_000 + round], { subject: `renamed.${round}` })).design;
    rename.push(timed(() => session.lint(renamed)));
    const streams = applyChange(renamed, updateItem(renamed, 'streams', round % 100, { subjects: ['x.>'] })).design;
    streamEdit.push(timed(() => session.lint(streams)));
    const filter = { filter_subject: 'domain7.*.nothing' };
    const consumers = applyChange(streams, updateItem(streams, 'consumers', round, filter)).design;
    consumerEdit.push(timed(() => session.lint(consumers)));
    move.push(timed(() => renameToken(large, `domain${round}`, 'moved')));
    open.push(timed(() => tokenTreeOf(parseDesign(huge).design?.subjects ?? [])));
    print.push(timed(() => printDesign(one)));
    const patterns = large.streams.flatMap((stream) => stream.subjects ?? []);
    const subjects = large.subjects.map((planned) => toPattern(planned.subject));
    const counts = { fast: 0, naive: 0 };
    fast.push(
      timed(() => {
        const index = new PatternIndex<string>();
        for (const pattern of patterns) index.add(pattern, pattern);
        for (const subject of subjects) counts.fast += index.colliding(subject).size;
      }),
    );
    naive.push(
      timed(() => {
        for (const subject of subjects) {
          for (const pattern of patterns) if (subjectsCollide(subject, pattern)) counts.naive += 1;
        }
      }),
    );
    if (counts.fast !== counts.naive) throw new Error(`${counts.fast} collisions found, ${counts.naive} there are`);
  }
  // Leave out the first round, in which the code is compiled.
  const ms = (values: number[]): object => spread(values.slice(1), 1);
  const ratios = naive.slice(1).map((value, at) => value / (fast[at + 1] ?? Number.NaN));
  return Promise.resolve({
    lint: {
      of: '10,000 subjects, 100 streams, 500 consumers',
      fullMs: { first: round1(full[0]), next: ms(full) },
      oneSubjectMs: ms(edit),
      renameMs: ms(rename),
      oneStreamMs: ms(streamEdit),
      oneConsumerMs: ms(consumerEdit),
      wanted: 'full < 200 ms, one edit < 50 ms',
    },
    renameBranchMs: ms(move),
    open: {
      of: `100,000 subjects, ${Math.round(huge.length / 1e6)} MB of YAML, parsed and made a tree`,
      ms: ms(open),
      wanted: '< 1,000 ms',
    },
    printMs: ms(print),
    collisions: { indexMs: ms(fast), pairsMs: ms(naive), ratio: spread(ratios, 0) },
  });
}

function timed(work: () => unknown): number {
  const startedAt = performance.now();
  work();
  return performance.now() - startedAt;
}

function round1(value: number | undefined): number {
  return Math.round((value ?? 0) * 10) / 10;
}
