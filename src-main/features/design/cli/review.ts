import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { Option, type Command } from 'commander';
import { fileText } from '#basics/text/file-text.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { PLAIN, terminalLine, type Style } from '#cli/format/style.ts';
import { OutputFile, pageKind } from '#cli/output-file.ts';
import { emptyDesign, type Design } from '../model/document.ts';
import { designError } from '../model/errors.ts';
import { RISKS } from '../model/review/change.ts';
import { reviewMarkdown, reviewPage } from '../model/review/review-page.ts';
import { reviewDesigns, RISK_TITLES, verdictOf, type Review } from '../model/review/review.ts';
import { requireComplete } from '../model/text/require-complete.ts';
import { readDesignFile } from './design-file.ts';
import { putText } from './put-text.ts';

const REVIEW = 'a review of a design in this format';
const REVIEWS = {
  text: {
    name: REVIEW,
    own: /(?:^Nothing changes for clients or clusters|\n\n.* breaking, \d+ to look at, \d+ safe)\.\n$/,
  },
  markdown: { name: REVIEW, own: /^## Design review of .*\n\n\*\*(?:Nothing changes for|.* to look at, )/ },
  html: pageKind(REVIEW, 'Design review of '),
};

interface ReviewOptions {
  as: 'text' | 'markdown' | 'html';
  failOn: 'breaks' | 'look' | 'never';
  out?: string;
}

/** Adds the command `jetlab design review`. */
export function addReviewCommand(design: Command, cli: () => Cli): void {
  design
    .command('review <base> <head>')
    .description(
      'tell what changes between two versions, each a file or REVISION:PATH of git, and for whom; exit code 10 if something breaks',
    )
    .addOption(
      new Option('--as <format>', 'markdown is for a pull request, html has the map')
        .choices(['text', 'markdown', 'html'])
        .default('text'),
    )
    .addOption(
      new Option('--fail-on <risk>', 'the least risk that gives exit code 10')
        .choices(['breaks', 'look', 'never'])
        .default('breaks'),
    )
    .option('--out <file>', 'the file to write (default: standard output)')
    .action((from: string, to: string, { as, failOn, out }: ReviewOptions) => {
      const file = OutputFile.optional(out, REVIEWS[as]);
      const [base, head] = [versionOf(cli(), from), versionOf(cli(), to)];
      const review = reviewDesigns(base, head);
      if (as === 'text' && out === undefined) cli().out.answer(review, (style) => reviewLines(review, style));
      else {
        const text =
          as === 'html'
            ? reviewPage(review, base, head)
            : as === 'markdown'
              ? reviewMarkdown(review, head)
              : `${reviewLines(review, PLAIN).map(terminalLine).join('\n')}\n`;
        putText(cli(), text, file, review);
      }
      const { breaks, look } = review.counts;
      if ({ breaks, look: breaks + look, never: 0 }[failOn] > 0) process.exitCode = EXIT.fail;
    });
}

/** @throws JetlabError `design-revision-unreadable`, or an error of `readDesignFile` */
function versionOf(cli: Cli, name: string): Design {
  // `name` is a file, or a Git revision with a path, such as `main:shop.yaml`. The revision needs at least two
  // characters, so that a Windows drive such as `C:` is not taken for one.
  const revision = existsSync(name) ? undefined : /^([^-:][^:]+):./.exec(name)?.[1];
  let text: string | undefined;
  if (revision !== undefined) {
    const git = (...args: string[]) => spawnSync('git', args, { maxBuffer: 200e6 });
    const shown = git('cat-file', 'blob', name);
    if (shown.status === 0) text = fileText(name, shown.stdout);
    else if (
      git('cat-file', '-e', `${revision}^{commit}`).status === 0 &&
      existsSync(name.slice(revision.length + 1))
    ) {
      cli.out.remark(`${revision} does not have this file, so everything in it counts as new.`);
      return emptyDesign(name);
    } else
      throw designError('design-revision-unreadable', {
        name,
        reason: shown.error?.message ?? shown.stderr.toString().trim(),
      });
  }
  const { design, problems } = readDesignFile(name, text);
  requireComplete(name, problems, 'whole');
  return design;
}

function reviewLines(review: Review, style: Style): string[] {
  const tones = { breaks: style.bad, look: style.late, safe: style.good };
  const sections = RISKS.flatMap((risk) => {
    const lines = review.changes
      .filter((change) => change.risk === risk)
      .flatMap(({ kind, name, what, text, affects }) => [
        `  ${kind} ${name}, ${what}`,
        `    ${text}${affects.length === 0 ? '' : ` Affects ${affects.join(', ')}.`}`,
      ]);
    return lines.length === 0 ? [] : [tones[risk](RISK_TITLES[risk]), ...lines, ''];
  });
  return [...sections, verdictOf(review)];
}
