import { capturesOutput } from '../formats/shell/captured-output.ts';
import { withoutPrinted } from '../formats/shell/shell-words.ts';

/** A place in a text that looks like the definition or the change of a stream, a consumer or a bucket. */
export interface Definition {
  /** The words that matched, such as `stream add` or `AddStream`. */
  words: string;
  line: number;
  /** The line at which its statement begins. It is before `line` if lines are continued. */
  firstLine: number;
  /** The asset name in the command, if it is a literal; otherwise empty. */
  name: string;
  /** Whether an importer reads this form at all. */
  isReadable: boolean;
}

/** The `words` of a command that creates a Kafka topic. */
export const CREATES_TOPIC = 'kafka-topics --create';

/**
 * Matches the gap between two words of a command: blanks, a line continuation, or the punctuation of a list in YAML or
 * JSON.
 */
const GAP = String.raw`["']?(?:[ \t]{1,80}|[ \t]{0,80}(?:[\\\x60^]\n|,\n?|\n[ \t]{0,80}- )[ \t]{0,80})["']?`;
const CHANGES = 'add|create|new|edit|update|copy|cp|rm|del|delete|seal|restore';
const COMMAND = new RegExp(
  String.raw`(?<![\w./$-])(?:(stream|str|consumer|con|(?<=nats )[sc])${GAP}(${CHANGES})|(kv|object|obj)${GAP}(add|edit))` +
    String.raw`(?![\w./-])(?=${GAP}(\w[\w-]*)(?![^\s"',;\]])|)`,
  'g',
);
/**
 * Matches a command that sends a request to the JetStream API. The subject alone is not enough, because it can also
 * occur in a list of permissions, where it changes nothing.
 */
const API_REQUEST =
  /(?:(?<![\w.$-])(?:req|request|pub|publish)(?![\w.-])|\.(?:request|publish)(?=\())[^\n:=[{]{1,80}?(JS\.API\.(?:STREAM|CONSUMER)\.(?:DURABLE\.)?(?:CREATE|UPDATE|DELETE|RESTORE))/gi;
/** Matches the key before a list of permissions, whose subjects can have any word. */
const OF_PERMISSIONS = /\b(?:publish|pub|subscribe|sub|allow|deny)"?\s*(?:[:=](?!\s*["']?\$\()|\[)/;
/**
 * Matches the rest of an API subject that has a wildcard for the stream or the consumer, as only a permission can. The
 * tokens after these two are a consumer's filter, which can have wildcards in a request too.
 */
const WILDCARD_NAME = /^(?:\.[\w-]+)?\.[*>]/;
/** Matches the calls and types with which the client libraries create, change and delete. */
const CLIENT_CALL =
  /(?<=[.>])(?:(?:add|create|update|delete|(?:add|create|get)_?or_?(?:update|create))_?(?:stream|(?:push_?)?consumer|key_?value|object_?store)(?:_?async)?|(?:streams|consumers)\.(?:add|update|delete)|views\.(?:kv|os)|CreateStoreAsync)(?=\()|\b(?:kvm|objm)\.create(?=\()/gi;
/** Matches a command that creates a Kafka topic with a plain name, and captures that. */
const TOPIC =
  /kafka-topics(?=(?:.|\\\n){0,400}?--create)(?:[^\n;&|]|\\\n){0,400}?--topic[ =]["']?([\w.-]+)(?![^\s"';])/g;
const RESOURCE = /^[ \t]*resource[ \t]+"?(jetstream_\w+)/gm;
const NACK_KIND = /\bkind"?:[ \t]*["']?(?:Stream|Consumer|KeyValue|ObjectStore)\b/g;

/** Matches the start of a line if a definition that follows it is inside a comment. */
const IN_COMMENT = /^\s*(?:#|\/\/|\*\s|::|rem\s)|^[^"']*\s(?:#|\/\/)\s/i;
/**
 * Matches the text before a definition on the same line, if that text shows that the definition is part of the title of
 * a step or task.
 */
const IN_TITLE = /^[\s-]*(?:name|desc|description|summary|title|displayName):/;
/**
 * Matches the text before a definition on the same line, if that text shows that the definition is an argument of
 * `echo` or a similar command. Such a definition is only printed, unless the output goes to a pipe or a file.
 */
const IN_PRINT =
  /\b(?:echo|printf|Write-Host|Write-Output|(?:log\w*|warn\w*|info|error|die)(?= +["']))\s(?:[^;&|"'`(]|"[^"]*"|'[^']*')*(?:"(?:[^"$]|\$(?!\())*|'[^']*)?$/i;
const PASSED_ON = /(?<!\|)\|(?!\|)|["']\s+>>?\s*[\w./$]/;
/** How many characters are examined on each side of a match. A line of JSON can be megabytes long. */
const AROUND = 400;
const MAX_CONTINUED = 60;

/**
 * Finds everything that looks like the definition or the change of a stream, a consumer or a bucket. It deliberately
 * parses no format, so that it also finds what an importer's parser overlooks.
 *
 * @param isScript whether the text is known to have commands. Then the word `nats` can be missing, as after an alias
 */
export function definitionsIn(whole: string, isScript: boolean): Definition[] {
  const isCaptured = isScript && capturesOutput(whole);
  const text = (isCaptured ? whole : withoutPrinted(whole)).replaceAll(
    /^[ \t]*\/\*(?:(?!\/\*)[^]){0,20000}?\*\//gm,
    (all) => all.replaceAll(/[^\n]/g, ''),
  );
  const lines = text.split('\n');
  const found: Definition[] = [];
  const scan = (
    pattern: RegExp,
    read: (match: RegExpExecArray, statement: string, before: string) => Partial<Definition> | null,
  ) => {
    let [at, start] = [0, 0];
    for (const match of text.matchAll(pattern)) {
      for (; start + (lines[at] ?? '').length < match.index; at += 1) start += (lines[at] ?? '').length + 1;
      const column = match.index - start;
      const before = (lines[at] ?? '').slice(Math.max(0, column - AROUND), column);
      const after = (lines[at] ?? '').slice(column, column + AROUND);
      const isPrinted = !isCaptured && IN_PRINT.test(before) && !PASSED_ON.test(after);
      if (IN_COMMENT.test(before) || IN_TITLE.test(before) || isPrinted) continue;
      let first = at;
      while (at - first < MAX_CONTINUED && /[\\`^]$/.test((lines[first - 1] ?? '').trimEnd())) first -= 1;
      const own = read(match, before + after, before);
      if (own !== null)
        found.push({ words: match[0], line: at + 1, firstLine: first + 1, name: '', isReadable: true, ...own });
    }
  };
  scan(COMMAND, ({ 0: written, 1: kind, 2: verb, 3: bucket, 4: verbOfBucket, 5: name = '' }, statement) => {
    const isCommand = isScript || /\bnats\s|\s--\w|\$\{?NATS|\\$/.test(statement) || /\n|["'],/.test(written);
    return isCommand && !/\s(?:--help|-h)\b/.test(statement)
      ? { words: `${kind ?? bucket} ${verb ?? verbOfBucket}`, name }
      : null;
  });
  scan(API_REQUEST, ([written, subject], statement, before) => {
    const isPermission =
      OF_PERMISSIONS.test(before) || WILDCARD_NAME.test(statement.slice(before.length + written.length));
    return isPermission ? null : { words: `$${subject}`, isReadable: false };
  });
  scan(TOPIC, ([written, name = '']) =>
    /--(?:describe|delete|alter)/.test(written) ? null : { words: CREATES_TOPIC, name },
  );
  scan(CLIENT_CALL, () => ({ isReadable: false }));
  scan(RESOURCE, ([, type = '']) => ({ words: type }));
  if (text.includes('jetstream.nats.io')) scan(NACK_KIND, () => ({}));
  return found.toSorted((a, b) => a.line - b.line);
}
