import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'lab-only': (d: { what: string }) => ({
    message: `Only the lab has ${d.what}.`,
    help: 'Open the lab: choose Local cluster at the top of the window, or leave out --context on the command line.',
  }),
  'jetstream-missing': (d: { host: string; apiPrefix: string | null }) => ({
    message: `${d.host} has no JetStream${d.apiPrefix === null ? '' : ` at ${d.apiPrefix}`}.`,
    help:
      d.apiPrefix === null
        ? 'If this server is a leaf node, enter the JetStream domain of the main cluster.'
        : 'Check the JetStream domain or the API prefix of this connection.',
  }),
  'jetstream-not-for-account': (_: Record<never, never>) => ({
    message: 'Your account may not use JetStream on this server.',
    help: 'Ask the owner of the servers to allow it, or use another account. The system account never has JetStream: its login shows the servers and their Raft groups.',
  }),
};

/** Creates an error about what the servers of a target lack. */
export const targetError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    target: typeof catalogue;
  }
}
