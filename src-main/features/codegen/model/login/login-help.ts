import { z } from 'zod';

const path = z.string().nullable();

/**
 * The settings that a client needs to log in, apart from the server addresses. Keys and certificates are given as file
 * paths, never as content.
 */
export const LoginHelp = z.object({
  /** The user of a password login. Programs read the password from the variable NATS_PASSWORD. */
  user: z.string().nullable(),
  /** The value for NATS_PASSWORD. Only set for the lab. */
  password: z.string().nullable(),
  /** Whether the login is a token. Programs read it from the variable NATS_TOKEN. */
  hasToken: z.boolean(),
  creds: path,
  nkey: path,
  ca: path,
  cert: path,
  key: path,
});
export type LoginHelp = z.infer<typeof LoginHelp>;

/** The login help for a lab that needs no login. */
export const NO_LOGIN_HELP: LoginHelp = {
  user: null,
  password: null,
  hasToken: false,
  creds: null,
  nkey: null,
  ca: null,
  cert: null,
  key: null,
};

/** Where a program connects, and how it logs in. */
export const Destination = z.object({
  servers: z.array(z.string()),
  login: LoginHelp,
  /** The `nats` CLI context that has these servers and this login. */
  context: z.string().optional(),
  /**
   * The `nats` CLI context that logs in to the system account. `null` if the system account login is a connection made
   * in Jetlab, for which the CLI has no context.
   */
  systemContext: z.string().nullable().optional(),
  /** How many replicas Jetlab gives a new stream there. */
  replicas: z.number().optional(),
  domain: z.string().optional(),
  apiPrefix: z.string().optional(),
  inboxPrefix: z.string().optional(),
  tlsFirst: z.boolean().optional(),
});
export type Destination = z.infer<typeof Destination>;
