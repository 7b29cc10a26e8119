import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'history-unknown': (d: { thing: string }) => ({
    message: `Jetlab has no history of ${d.thing}.`,
    help: 'It keeps seven days of every node, stream and durable consumer of the lab; of another cluster the streams, while a window is open there or you watch it. Check the name.',
  }),
};

/** Creates an error about the history. */
export const historyError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    history: typeof catalogue;
  }
}
