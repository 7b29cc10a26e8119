import type { PlayStatus } from './status.ts';

const VARIABLES: Record<string, string> = {
  User: 'NATS_USER',
  Password: 'NATS_PASSWORD',
  'Credentials file': 'NATS_CREDS',
  Authority: 'NATS_CA',
  Certificate: 'NATS_CERT',
  Key: 'NATS_KEY',
};

/** For each service that the user's own program plays, the variables that lead that program into the design's account. */
export function ownLogins({ services }: PlayStatus): Map<string, Record<string, string>> {
  return new Map(
    services.flatMap(({ name, ownProgram }) => {
      if (ownProgram === null) return [];
      const login = ownProgram.login.map(({ label, value }) => [VARIABLES[label] ?? label, value]);
      return [[name, { NATS_URL: ownProgram.address.split(',')[0], ...Object.fromEntries(login) }]];
    }),
  );
}
