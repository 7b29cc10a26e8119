import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'design-unreadable': (d: { name: string; line: number; column: number; reason: string }) => ({
    message: `${d.name} is not a valid Jetlab design. Line ${d.line}, column ${d.column}: ${d.reason}.`,
    help: `Correct line ${d.line} and try again. The cluster was not changed.`,
  }),
  'design-incomplete': (d: { name: string; problems: { line: number; column: number; text: string }[] }) => ({
    message: `Some values in ${d.name} are not valid: ${d.problems
      .slice(0, 5)
      .map((problem) => `line ${problem.line}, column ${problem.column}: ${problem.text}`)
      .join('; ')}${d.problems.length > 5 ? `; and ${d.problems.length - 5} more` : ''}.`,
    help: 'Correct these lines first. Jetlab would leave the values out, and you would not get what you planned.',
  }),
  'rules-unreadable': (d: { path: string; line: number; column: number; reason: string }) => ({
    message: `${d.path} has no valid rules for names. Line ${d.line}, column ${d.column}: ${d.reason}.`,
    help: 'Correct the line, or run the command with --no-rules.',
  }),
  'rules-changed': (d: { path: string }) => ({
    message: `Somebody else has changed ${d.path}.`,
    help: 'Close the rules and open them again, then make your change.',
  }),
  'permissions-refused': (d: { reason: string }) => ({
    message: `nats-server refuses the accounts and permissions of the design: ${d.reason}`,
    help: 'Correct the roles, mappings or accounts. Lint names most of these problems.',
  }),
  'nothing-to-store': (d: { name: string }) => ({
    message: `No subject of ${d.name} needs a stream, so there is nothing to write.`,
    help: 'Declare subjects as loss-critical, or give them a time to keep.',
  }),
  'design-environment-unknown': (d: { name: string; design: string; known: string[] }) => ({
    message: `The design ${d.design} has no environment ${d.name}.`,
    help:
      d.known.length === 0
        ? 'List it under environments in the design.'
        : `Choose one of these: ${d.known.join(', ')}.`,
  }),
  'design-revision-unreadable': (d: { name: string; reason: string }) => ({
    message: `${d.name} is no file, and git cannot show it: ${d.reason}`,
    help: 'Name a file, or a revision and a path such as main:designs/shop.yaml. In CI, fetch that revision first.',
  }),
  'design-unknown': (d: { id: string }) => ({
    message: `There is no design ${d.id}.`,
    help: 'The Designer lists all designs. Removed designs are in the folder `designs/removed` of the workspace.',
  }),
  'design-exists': (d: { id: string }) => ({
    message: `A design named ${d.id} already exists.`,
    help: 'Choose another name, or open the existing design.',
  }),
  'design-changed': (d: { id: string }) => ({
    message: `Another program changed the file of ${d.id} after Jetlab read it.`,
    help: 'Load the file again, or save your text under another name. Jetlab did not overwrite the file.',
  }),
  'partitions-refused': (d: { reason: string }) => ({
    message: d.reason,
    help: 'Choose another key or way, or change the subjects of the design.',
  }),
  'trial-refused': (d: { reason: string }) => ({
    message: `${d.reason}.`,
    help: 'The trial is in the Designer, under “Order with many workers”.',
  }),
  'design-not-saved': (d: { id: string; reason: string }) => ({
    message: `Jetlab could not save ${d.id}: ${d.reason}.`,
    help: 'Free disk space, or give Jetlab write access to the workspace. The window keeps your text until then.',
  }),
};

/** Creates an error about designs. */
export const designError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    design: typeof catalogue;
  }
}
