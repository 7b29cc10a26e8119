import { z } from 'zod';
import { hintAt, nearestName } from '#basics/text/nearest-name.ts';
import { readYaml } from '#basics/yaml/read-yaml.ts';
import { patternFault } from '#features/message/model/token-pattern.ts';
import { choicesOf, putKnownCase } from '../text/letter-case.ts';
import { offsetAt, putWrittenTexts, textPathsOf } from '../text/written-texts.ts';
import { parseForm } from './form.ts';
import { LETTER_CASES } from './letter-case.ts';
import { TokenRule } from './token-rule.ts';
import '#basics/errors/problem-texts.ts';

/**
 * The name of the file with a team's house rules. The rules apply to all designs in the file's folder and its
 * subfolders.
 */
export const RULES_FILE = 'jetlab.rules.yaml';

/** How a team names its subjects. */
export const HouseRules = z.strictObject({
  $schema: z.string().optional(),
  version: z.literal(1).default(1),
  form: z
    .union([z.string(), z.array(z.string()).min(1)])
    .optional()
    .describe('The tokens of a subject in their order: domain.version.entity.id?.event. ? is optional, * any number.'),
  tokens: z.record(z.string(), TokenRule).optional().describe('What the tokens of the form can be, by name.'),
  case: z.enum(LETTER_CASES).optional().describe('The letter case of words.'),
  placeholders: z.enum(LETTER_CASES).optional().describe('The letter case of the names of placeholders.'),
  words: z
    .record(z.string(), z.string().min(1).nullable())
    .optional()
    .describe('Words that are not used, with the word to use instead, or null.'),
  except: z.array(z.string()).optional().describe('Subjects without these rules, such as legacy.>'),
  severity: z.enum(['error', 'warning', 'note']).default('error'),
});
export type HouseRules = z.infer<typeof HouseRules>;

/** The JSON Schema of the file, for editors: `resources/schemas/rules.schema.json`. */
export function rulesJsonSchema(): object {
  return {
    ...z.toJSONSchema(HouseRules, { io: 'input', target: 'draft-7' }),
    title: 'Jetlab rules for names',
    description: 'How a team names the subjects of its designs.',
  };
}

/** A problem in the text of the rules. Line and column start at 1. */
export interface RulesProblem {
  line: number;
  column: number;
  offset: number;
  text: string;
}

/**
 * Parses the text of a rules file. `rules` is `null` if the text has any problem, because incomplete rules would accept
 * wrong names.
 */
export function parseHouseRules(text: string): { rules: HouseRules | null; problems: RulesProblem[] } {
  const read = readYaml(text, { isTyped: true });
  const at = (offset: number, reported: string): RulesProblem => {
    const before = text.slice(0, offset).split('\n');
    return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1, offset, text: reported };
  };
  if (read.problems.length > 0) {
    return { rules: null, problems: read.problems.map((problem) => at(problem.offset, problem.text)) };
  }
  const given = read.values[0] ?? {};
  const refused = HouseRules.safeParse(given).error?.issues ?? [];
  // In the name of a letter case the letters count: `SNAKE_CASE` need not mean `snake_case`.
  const choices = refused.map((issue) => ({ path: issue.path, choices: choicesOf(issue) }));
  putKnownCase(
    given,
    choices.filter((place) => !place.choices?.includes('snake_case')),
  );
  putWrittenTexts(
    given,
    refused.flatMap((issue) => textPathsOf(issue)),
    read,
  );
  const parsed = HouseRules.safeParse(given);
  if (!parsed.success) {
    const problems = parsed.error.issues.flatMap((issue) => {
      const { path } = issue;
      const above = path.length === 0 ? '' : `${path.map(String).join('.')}: `;
      if (issue.code !== 'unrecognized_keys') return at(offsetAt(read, path), above + issue.message);
      return issue.keys.map((key) => {
        const nearest = nearestName(key, Object.keys((path.length === 0 ? HouseRules : TokenRule).shape));
        return at(offsetAt(read, [...path, key]), `${above}the field ${key} does not exist here${hintAt(nearest)}`);
      });
    });
    return { rules: null, problems };
  }
  const problems = faults(parsed.data).map(({ path, message }) =>
    at(offsetAt(read, path), `${path.join('.')}: ${message}`),
  );
  return { rules: problems.length === 0 ? parsed.data : null, problems };
}

function faults(rules: HouseRules): { path: string[]; message: string }[] {
  const forms = formsOf(rules).flatMap((form) => {
    const reported = parseForm(form, rules.tokens ?? {}).fault;
    return reported === null ? [] : [{ path: ['form'], message: reported }];
  });
  const used = new Set(formsOf(rules).flatMap((form) => form.split('.').map((token) => token.replace(/[?*+]$/, ''))));
  const tokens = Object.entries(rules.tokens ?? {}).flatMap(([name, { pattern }]) => {
    const path = ['tokens', name];
    const fault = pattern === undefined ? null : patternFault(pattern);
    if (fault !== null) return [{ path, message: `${pattern ?? ''} is not a valid regular expression: ${fault}` }];
    return used.has(name) ? [] : [{ path, message: 'no form has this token' }];
  });
  return [...forms, ...tokens];
}

export function formsOf({ form }: Pick<HouseRules, 'form'>): readonly string[] {
  return form === undefined ? [] : typeof form === 'string' ? [form] : form;
}
