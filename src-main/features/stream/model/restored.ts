/** What a restore adds to its count of messages, if the stream has `max_age` or allows TTLs. */
export const EXPIRE_AT_ONCE = 'The server deletes those that have reached max_age or their TTL by now.';
