import { z } from 'zod';
import { ConnectionColour, ConnectionId } from '#basics/nats/connection.ts';

/**
 * The login methods of a connection made in Jetlab. `seed` and `jwt` take typed or pasted text; `nkey` and `creds` take
 * a file.
 */
export const AUTH_METHODS = ['none', 'password', 'token', 'nkey', 'seed', 'creds', 'jwt'] as const;
export type AuthMethod = (typeof AUTH_METHODS)[number];

/** The name of the secret that Jetlab prompts for, by login method. The other methods need no secret. */
export const SECRET_WORDS: Partial<Record<AuthMethod, string>> = {
  password: 'password',
  token: 'token',
  seed: 'NKey seed',
  jwt: 'credentials',
};

/**
 * The schema of a file path. It refuses a value that looks like the content of a key or certificate file. A user can
 * paste such content, and a `nats` CLI context can hold it in place of a path.
 */
const path = z
  .string()
  .max(4_096)
  .refine((value) => !/^data:|-----BEGIN|\bSU[A-Z2-7]{56}\b/.test(value), 'write the path of the file, not its text');

const prefix = z.string().trim().max(255);

/**
 * A connection that was made in Jetlab, as the workspace stores it. It contains no secret. An empty string means that a
 * field is not set.
 */
export const OwnConnection = z.object({
  /** The connection's name, which must also be a valid folder name on every platform. */
  name: z
    .string()
    .trim()
    .max(60)
    .regex(/^[\p{L}\p{N}]([^/\\:*?"<>|%\p{C}]*[^/\\:*?"<>|%\p{C}.\s])?$/u, {
      message: 'begin with a letter or a digit, and leave out / \\ : * ? " < > | %',
    }),
  colour: ConnectionColour.nullable(),
  /** One or more addresses, separated by commas. */
  url: z.string().trim().min(1).max(4_096),
  way: z.enum(AUTH_METHODS),
  user: z.string().max(1_024),
  /** The file with the NKey or the credentials. */
  file: path,
  ca: path,
  cert: path,
  key: path,
  tlsFirst: z.boolean(),
  domain: prefix,
  apiPrefix: prefix,
  inboxPrefix: prefix,
});
export type OwnConnection = z.infer<typeof OwnConnection>;

export const NEW_CONNECTION: OwnConnection = {
  name: '',
  colour: null,
  url: '',
  way: 'none',
  user: '',
  file: '',
  ca: '',
  cert: '',
  key: '',
  tlsFirst: false,
  domain: '',
  apiPrefix: '',
  inboxPrefix: '',
};

const SecretText = z.string().max(100_000);

/** The content of the connection form. */
export const ConnectionDraft = z.object({
  own: OwnConnection,
  /** The secret as typed, or the pasted text that contains it. `null` keeps the stored secret. */
  secret: z.object({ from: z.enum(['typed', 'pasted']), text: SecretText }).nullable(),
  /** The connection that is edited; `null` for a new one. */
  replaces: ConnectionId.nullable(),
});
export type ConnectionDraft = z.infer<typeof ConnectionDraft>;

/**
 * The connection settings that Jetlab found in a pasted text. A secret in the text is only flagged, and is not sent
 * back to the window.
 */
export const PastedConnection = z.object({ found: OwnConnection.partial(), hasSecret: z.boolean() });
export type PastedConnection = z.infer<typeof PastedConnection>;

/** The initial state of the connection form. */
export const ConnectionForm = z.object({
  own: OwnConnection.nullable(),
  /** Whether Jetlab currently has the connection's secret. */
  hasSecret: z.boolean(),
  /** Whether the system has a keychain. Without one, Jetlab asks for the secret after each start. */
  hasKeychain: z.boolean(),
});
export type ConnectionForm = z.infer<typeof ConnectionForm>;
