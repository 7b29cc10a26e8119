/** The time `ms` from now, as the server expects it in a configuration. */
export const later = (ms: number): string => new Date(Date.now() + ms).toISOString();

/** A payload so large that a few of them fill the buffers of a connection. */
export const large = new Uint8Array(100_000);
