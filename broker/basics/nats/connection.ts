import { z } from 'zod';
import { ErrorValue } from '../errors/error-value.ts';

export const CONNECTION_COLOURS = ['blue', 'cyan', 'green', 'magenta', 'red', 'yellow'] as const;
export const ConnectionColour = z.enum(CONNECTION_COLOURS);
export type ConnectionColour = z.infer<typeof ConnectionColour>;

/**
 * The id of a connection. Its prefix says where it comes from: `context/ngs` is a context of the `nats` command line,
 * `own/shop` was created in Jetlab, and `edge/shop` is an edge of the lab.
 */
export const ConnectionId = z.string().regex(/^(context|own|edge)\/[^/\s]{1,200}$/);
export type ConnectionId = z.infer<typeof ConnectionId>;

/** A connection to servers outside the lab, as windows see it. Secrets never leave the host. */
export const Connection = z.object({
  id: ConnectionId,
  label: z.string(),
  description: z.string(),
  colour: ConnectionColour.nullable(),
  /** The server URLs, without user names and passwords. */
  urls: z.array(z.string()),
  login: z.enum(['none', 'password', 'token', 'nkey', 'credentials', 'certificate']),
  /** Whether this is the selected context of the `nats` command line. */
  isSelected: z.boolean(),
  /**
   * Whether Jetlab may change streams, messages and stores through this connection. It is false until the
   * user allows changes, unless the connection is to the lab.
   */
  mayChange: z.boolean(),
  /** Set while Jetlab is connected, and the server is one of the lab. */
  isLab: z.boolean().optional(),
  /** Set while the user allows changes. */
  unlocked: z
    .object({
      /**
       * When the connection becomes read-only again, in milliseconds since the epoch; `null` if it stays unlocked until
       * the user locks it.
       */
      until: z.number().nullable(),
    })
    .optional(),
  /** If true, Jetlab stays connected and records the history even while no window uses this connection. */
  isWatched: z.boolean().optional(),
  /** Why the connection cannot be used, for example a missing file. */
  problem: z.string().nullable(),
});
export type Connection = z.infer<typeof Connection>;

/**
 * The path of the window's workspace, set only if that workspace belongs to a project. A `jetlab` command that runs
 * outside the project's folder needs this path as `--workspace`.
 */
const ProjectWorkspace = z.string().optional();

/** The target of a window, and the state of the connection to it. */
export const TargetState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('lab'), workspace: ProjectWorkspace }),
  z.object({
    kind: z.literal('remote'),
    workspace: ProjectWorkspace,
    connection: Connection,
    at: z.enum(['connecting', 'open', 'lost']),
    since: z.number(),
    /** The last connection error. Cleared when a connection opens. */
    problem: ErrorValue.nullable(),
    server: z.object({ name: z.string(), version: z.string(), cluster: z.string().nullable() }).nullable(),
  }),
]);
export type TargetState = z.infer<typeof TargetState>;
