import type { SearchQuery } from './message.ts';

/** The query for a text in any letter case, without other conditions. */
export function textQuery(value: string): SearchQuery {
  const none = { filter: null, regex: null, jsonPath: null, header: null, size: null, time: null };
  return { ...none, text: { value, isCaseSensitive: false } };
}
