import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { Help, type Command } from 'commander';
import { expect, test } from 'vitest';
import { LINT_RULES } from '#features/design/model/lint/catalogue.ts';
import { CHECKS } from '#features/health/model/checks/index.ts';
import { OPEN_USAGE } from './help/open-usage.ts';
import { commandsIn } from './testing/commands-in.ts';
import { parseError, wholeProgram } from './testing/whole-program.ts';

const ROOT = join(import.meta.dirname, '../..');
/** Marks where the generated part of a documentation page begins. The test generates everything after this line. */
const BEGIN =
  '<!-- The rest is written from the program: npx vitest run --project unit --update=true src-main/cli/docs -->';
/** About seven minutes of reading. Tables for look-up belong under `docs/reference/`, which has no limit. */
const MAX_WORDS = 1_800;

const pages = globSync(
  '{README.md,CONTRIBUTING.md,SECURITY.md,docs/{,reference/}*.md,{broker,src-main,src-renderer,resources,scripts}/**/README.md}',
  {
    cwd: ROOT,
  },
).map((path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(join(ROOT, path), 'utf8') }));

/**
 * To update these pages after a command, lint rule or health check has changed, run
 * `npx vitest run --project unit --update=true src-main/cli/docs`.
 */
test.each([
  {
    page: 'docs/reference/commands.md',
    has: 'every command, argument and option of the help',
    text: async () => reference(await wholeProgram()),
  },
  { page: 'docs/reference/lint-rules.md', has: 'every lint rule', text: lintRules },
  { page: 'docs/reference/health-checks.md', has: 'every check', text: healthChecks },
])('$page has $has', async ({ page, text }) => {
  const path = join(ROOT, page);
  const [byHand = ''] = readFileSync(path, 'utf8').split(BEGIN);

  await expect(`${byHand}${BEGIN}\n\n${await text()}`).toMatchFileSnapshot(path);
});

const toRead = pages.filter(({ path }) => posix.dirname(path) === 'docs');

test.each(toRead)('$path is short enough to read', ({ text }) => {
  expect(text.trim().split(/\s+/).length).toBeLessThanOrEqual(MAX_WORDS);
});

test('the help of jetlab shows each command as its module completes it', async () => {
  const whole = await wholeProgram();
  const shown = whole.commands.map((command) => whole.createHelp().subcommandTerm(command));

  expect(shown).toEqual(whole.commands.map((command) => new Help().subcommandTerm(command)));
});

test('the reference of commands contains the help text of `jetlab open`', () => {
  expect(readFileSync(join(ROOT, 'docs/reference/commands.md'), 'utf8')).toContain(OPEN_USAGE);
});

test.each(pages.flatMap(({ path, text }) => commandsIn(text).map((line) => ({ path, line }))))(
  '$path: $line',
  async ({ line }) => {
    const error = await parseError(line);

    // Fails only for Commander's usage errors, such as an unknown option. Missing arguments are allowed, because a page
    // may mention a command without them.
    expect(error).not.toMatchObject({ code: expect.stringMatching(/^commander\.(?!help|missing|version)/) });
    // An example with a concrete argument, such as ORDERS instead of the placeholder NAME, is meant to be typed as it
    // is. So it must include the command's required options.
    if (/\s(?!NAME)[A-Z'"]/.test(line))
      expect(error).not.toMatchObject({ code: 'commander.missingMandatoryOptionValue' });
  },
);

// Without the option, npx fetches any package of this name. `--no` is not enough: npx then takes `--workspace` as its own.
test('no page and no message runs jetlab through npx without --no-install', () => {
  const patterns = ['*.md', 'docs/**/*.md', '{broker,src-main,src-renderer,scripts}/**/*.{md,ts,tsx}'];
  const unsafe = globSync(patterns, { cwd: ROOT, exclude: ['**/node_modules', 'CHANGELOG.md'] }).filter((path) =>
    /npx (?:(?!--no-install)-\S+ )*jetlab/.test(readFileSync(join(ROOT, path), 'utf8')),
  );

  expect(unsafe).toEqual([]);
});

test('every link between documentation pages has a target', () => {
  const broken = pages.flatMap(({ path, text }) =>
    [...text.matchAll(/\]\((?!https?:)([^)#]*)(?:#([^)]*))?\)/g)]
      .filter(([, target = '', anchor]) => !leadsSomewhere(path, target, anchor))
      .map(([link]) => `${path}: ${link}`),
  );

  expect(broken).toEqual([]);
});

test('every source file that a documentation page names exists', () => {
  const patterns = ['*.ts', '{broker,src-main,src-renderer,scripts,e2e,bin,docs}/**/*.{ts,tsx,mjs}'];
  const files = globSync(patterns, { cwd: ROOT }).map((file) => `/${file.replaceAll('\\', '/')}`);
  const missing = pages.flatMap(({ path, text }) =>
    [...text.matchAll(/(?<![\w<>*/.-])[a-z][\w./-]*\.(?:tsx?|mjs)\b/g)]
      // Skips a file that the page tells its reader to create, as the tutorial does.
      .filter(([name]) => !text.includes(`Save this as \`${name}\``))
      .filter(([name]) => !files.some((file) => file.endsWith(`/${name}`)))
      .map(([name]) => `${path}: ${name}`),
  );

  expect(missing).toEqual([]);
});

function leadsSomewhere(from: string, target: string, anchor: string | undefined): boolean {
  const path = target === '' ? from : posix.join(from, '..', target);
  if (anchor === undefined) return existsSync(join(ROOT, path));
  const titles = pages.find((page) => page.path === path)?.text.matchAll(/^#+ (.*)$/gm) ?? [];
  return [...titles].some(([, title = '']) => anchorOf(title) === anchor);
}

/** The anchor that GitHub creates for a heading. */
function anchorOf(title: string): string {
  const letters = title.toLowerCase().replaceAll(/[^\p{L}\p{N} _-]/gu, '');
  return letters.replaceAll(' ', '-');
}

function reference(root: Command): string {
  const help = root.createHelp();
  const groups = Map.groupBy(help.visibleCommands(root), (command) => command.helpGroup());
  return [...groups]
    .map(
      ([group, commands]) =>
        `## ${group.replace(/:$/, '')}\n\n${commands.map((c) => describe(c, root.name())).join('\n')}`,
    )
    .join('\n');
}

function describe(command: Command, parent: string): string {
  const name = `${parent} ${command.name()}`;
  const help = command.createHelp();
  const alias = command.alias();
  const subcommands = command.commands.map((sub) => describe(sub, name));
  const usage = subcommands.length > 0 ? '' : ` ${command.usage().replace(/^\[options\] ?/, '')}`;
  const options = help.visibleOptions(command).filter((option) => option.long !== '--help');
  const rows = options.map(
    (option) => `| \`${help.optionTerm(option)}\` | ${help.optionDescription(option).replaceAll('|', '\\|')} |`,
  );
  return [
    `### \`${`${name}${usage}`.trimEnd()}\`\n\n${sentence(command.description())}${alias === undefined ? '' : ` \`${parent} ${alias}\` is the same command.`}\n`,
    ...(rows.length > 0 ? [`| option | |\n|---|---|\n${rows.join('\n')}\n`] : []),
    ...remarks(command),
    ...subcommands,
  ].join('\n');
}

/** Returns the text that a command's help shows below its options, as a Markdown code block. */
function remarks(command: Command): string[] {
  let text = '';
  command.configureOutput({ writeOut: (part) => (text += part) }).outputHelp();
  const below = text.slice(command.helpInformation().length).trim();
  return below === '' ? [] : [`\`\`\`text\n${below}\n\`\`\`\n`];
}

function lintRules(): string {
  const rows = Object.entries(LINT_RULES).map(([id, { severity, why }]) => `| \`${id}\` | ${severity} | ${why} |`);
  return `| rule | severity | why |\n|---|---|---|\n${rows.join('\n')}\n`;
}

function healthChecks(): string {
  const rows = CHECKS.map(({ code, covers = [], title, severity, how, why }) => {
    const codes = [code, ...covers].map((item) => `\`${item}\``).join(' ');
    return `| ${codes} | ${title} | ${severity} | ${how} | ${why} |`;
  });
  return `| code | looks for | severity | how | why |\n|---|---|---|---|---|\n${rows.join('\n')}\n`;
}

function sentence(words: string): string {
  return `${words.charAt(0).toUpperCase()}${words.slice(1)}.`;
}
