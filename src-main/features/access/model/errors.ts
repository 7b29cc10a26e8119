import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'login-unknown': (d: { user: string }) => ({
    message: `The lab has no user ${d.user}.`,
    help: '`jetlab access` and Connect > Logins list the users.',
  }),
  'callout-off': (_: object) => ({
    message: 'The lab has no auth callout.',
    help: 'Turn it on with `jetlab access callout on`.',
  }),
  'tls-with-network': (_: object) => ({
    message: 'The lab cannot use TLS while it is open to the network: its certificate names only this computer.',
    help: 'Close the network listener first, under Connect > Browsers and devices or with `jetlab listeners close network`.',
  }),
  'keyboard-missing': (d: { user: string }) => ({
    message: `Jetlab cannot ask for the password of ${d.user}: it gets no keys here, as always in the Windows package.`,
    help: 'Give the password through a pipe: write `type FILE |` (Windows) or `cat FILE |` before the command.',
  }),
};

/** Creates an error about logins of the lab. */
export const accessError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    access: typeof catalogue;
  }
}
