/** How long a diagnosis watches a stream or a consumer, by default. */
export const WATCH_MS = 2_000;
export const MAX_WATCH_MS = 20_000;
