import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'play-has-errors': (d: { name: string; errors: string[] }) => ({
    message: `${d.name} has errors: ${d.errors.slice(0, 5).join(' ')}${d.errors.length > 5 ? ` And ${d.errors.length - 5} more.` : ''}`,
    help: 'Correct them first. Jetlab plays only a design without errors.',
  }),
  'play-running': (d: { name: string }) => ({
    message: `The design ${d.name} is already playing.`,
    help: 'Stop it first, in the Designer or in the terminal that started it.',
  }),
  'play-not-running': (_: Record<never, never>) => ({
    message: 'No design is playing.',
    help: 'Press Play in the Designer.',
  }),
  'play-service-unknown': (d: { name: string; known: string[] }) => ({
    message: `The design has no service ${d.name}.`,
    help: d.known.length === 0 ? 'It has no services.' : `Choose one of these: ${d.known.slice(0, 30).join(', ')}.`,
  }),
  'play-refused': (d: { reason: string; help: string }) => ({ message: d.reason, help: d.help }),
};

/** Creates an error about Play. */
export const playError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    play: typeof catalogue;
  }
}
