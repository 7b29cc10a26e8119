/** Matches the words of a command, or the subject of a request, that adds a stream, a consumer, a bucket or a topic. */
export const DEFINITION =
  /(?<![\w./$-])(?:stream|str|consumer|con|kv|object|obj|topic)["']?[ \t,]+["']?(?:add|create|new)(?![\w./-])(?:["']?[ ,]+["']?\w[\w-]*(?![^\s"',;\]]))?|kafka-topics\b.{0,300}?--create(?: --topic [\w.-]+)?|(?<=\b(?:req|request|pub)\b.{1,40})\$JS\.API\.(?:STREAM|CONSUMER)\.(?:DURABLE\.)?(?:CREATE|UPDATE)\.[\w-]+/;

/** The first such command in a text that is not run, as in `stream add ORDERS`; `null` if it has none. */
export function definitionIn(text: string): string | null {
  return (
    DEFINITION.exec(text)?.[0]
      .replaceAll(/["',]+/g, '')
      .replace(/(?<=^kafka-topics).*(?= --create)/, '') ?? null
  );
}
