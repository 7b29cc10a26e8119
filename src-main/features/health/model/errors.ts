import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'picture-unreadable': (d: { name: string; reason: string }) => ({
    message: `${d.name} is not a picture of a cluster: ${d.reason}.`,
    help: 'Choose a file that `jetlab audit --save FILE` has written.',
  }),
};

/** Creates an error about health checks. */
export const healthError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    health: typeof catalogue;
  }
}
