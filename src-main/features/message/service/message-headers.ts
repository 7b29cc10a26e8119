/** The headers of a message, in order. A name can occur several times. */
export type MessageHeaders = readonly (readonly [name: string, value: string])[];

/** The first value of a header. Names differ by their letter case, as they do for the server. */
export function headerValue(headers: MessageHeaders, name: string): string | undefined {
  return headers.find(([own]) => own === name)?.[1];
}
