import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'limits-conflict': (d: { limits: string[]; conflicts: string[]; summary: string[] }) => ({
    message: [
      `The lab does not fit ${d.limits.join(', ')}. A server does not open what breaks a limit after its next restart.`,
      ...d.summary,
    ].join(' '),
    help: 'Change or delete these streams and consumers first, or leave the limit out.',
  }),
  'limits-unchecked': (d: { silent: string[] }) => ({
    message: `Jetlab cannot check ${d.silent.join(', ')} against the limits, because no server answers for ${d.silent.length === 1 ? 'it' : 'them'}.`,
    help: 'Start or resume the nodes that are down, and try again.',
  }),
  'tier-unknown': (d: { tier: string; tiers: string[] }) => ({
    message: `The account has no tier ${d.tier}.`,
    help: d.tiers.length === 0 ? 'It has no tiers, so name none.' : `Choose one of ${d.tiers.join(', ')}.`,
  }),
};

/** Creates an error about the limits of the lab. */
export const limitsError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    limits: typeof catalogue;
  }
}
