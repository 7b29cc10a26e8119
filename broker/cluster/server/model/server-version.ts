import { z } from 'zod';
import { compareVersions } from '#basics/nats/config-field.ts';

/**
 * A requested nats-server version: an exact release (`2.12.4`), any release of a minor version (`2.12`), or `default`,
 * which means the binary that Jetlab runs if no version is requested.
 */
export const ServerVersion = z
  .string()
  .regex(/^(?:default|\d+\.\d+(?:\.\d+)?)$/, "write a version in quotes, such as '2.12' or '2.12.4', or default");
export type ServerVersion = z.infer<typeof ServerVersion>;

/**
 * The nats-server versions that the user has chosen for a lab: `all` for every node, and `nodes` for exceptions by node
 * name.
 */
export const LabVersions = z.object({ all: ServerVersion, nodes: z.record(z.string(), ServerVersion) });
export type LabVersions = z.infer<typeof LabVersions>;

export const DEFAULT_VERSIONS: LabVersions = { all: 'default', nodes: {} };

/** For each minor version of nats-server, the latest release that Jetlab knows, oldest first. There is no 2.13. */
const LAST_RELEASES = { '2.10': '2.10.29', '2.11': '2.11.17', '2.12': '2.12.15', '2.14': '2.14.5', '2.15': '2.15.1' };
export const SERVER_LINES = Object.keys(LAST_RELEASES);

export function isOfVersion(release: string, wanted: string): boolean {
  return release === wanted || release.startsWith(`${wanted}.`);
}

/** Returns the release to download for a minor version such as `2.12`. A full version is returned unchanged. */
export function releaseOf(wanted: string): string {
  return (LAST_RELEASES as Record<string, string>)[wanted] ?? wanted;
}

/**
 * The first nats-server release of each JetStream API level. Streams and consumers can require a minimum level
 * (`server/jetstream_versioning.go`). Servers before 2.11 have no API levels.
 */
const LEVELS = [
  { level: 1, since: '2.11.0' },
  { level: 2, since: '2.12.0' },
  { level: 4, since: '2.14.0' },
  { level: 5, since: '2.15.0' },
];

/** The first release that supports this API level. */
export function sinceLevel(required: number): string {
  return (LEVELS.find(({ level }) => level >= required) ?? LEVELS.at(-1))?.since ?? '';
}

/**
 * Whether a server of this version is too old for streams and consumers that require this API level. Such a server
 * damages them, because it drops the options that it does not know.
 */
export function isTooOldFor(required: number, version: string): boolean {
  return required > 0 && compareVersions(version, sinceLevel(required)) < 0;
}

/**
 * Returns the words to append to "restart" in a title: " with nats-server 2.10", or nothing if no version is requested.
 */
export function formatServer(version: ServerVersion | undefined): string {
  if (version === undefined) return '';
  return version === 'default' ? ' with the usual nats-server' : ` with nats-server ${version}`;
}
