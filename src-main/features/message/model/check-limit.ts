/** The largest payload that is validated before it is sent. A larger one does not fit into one call to the host. */
export const MAX_CHECKED_BYTES = 600_000;
/** Why such a payload is not checked. */
export const TOO_LARGE_TO_CHECK = `it is larger than ${MAX_CHECKED_BYTES / 1_000} kB`;
