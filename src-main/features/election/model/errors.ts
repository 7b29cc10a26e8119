import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'election-unheard': (d: { group: string | null }) => ({
    message: `Jetlab has heard no election${d.group === null ? '' : ` of ${d.group}`} yet.`,
    help: 'It hears the meta group and the first 12 others that have several replicas, from the moment when they exist. To see an election, kill a leader: jetlab kill leader:STREAM.',
  }),
};

/** Creates an error about elections. */
export const electionError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    election: typeof catalogue;
  }
}
