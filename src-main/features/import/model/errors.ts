import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'design-not-imported': (d: { name: string; reason: string }) => ({
    message: `Jetlab cannot make a design from ${d.name}. ${d.reason}`,
    help: 'Nothing was created. Correct the file, or choose another one.',
  }),
};

/** Creates an error about an import. */
export const importError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    import: typeof catalogue;
  }
}
