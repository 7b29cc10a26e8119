import { as } from './wording.ts';

/** The remarks that any format can get. */
export const COMMON_REMARKS = {
  'unknown-value': as.assumed('Jetlab cannot work out what {written} is. The design has it as written.'),
  'unknown-name': as.missing('Jetlab cannot work out what {written} is.'),
  'unknown-as-placeholder': as.assumed(
    'Jetlab cannot work out what {written} is. The subject has a placeholder for it.',
  ),
  'unknown-tag': as.assumed('Jetlab cannot work out what {tag} {value} is. The design has {value}.'),
  'variable-default': as.guessed('{variable} has its default, {value}.'),
  'secret-default': as.guessed('{variable} has its default, which may be a secret.'),
  'looks-like-variable': as.assumed('{variable} looks like a variable. The design has it as written.'),
  'wildcard-for': as.assumed(
    'Jetlab takes {subject} in place of {written}. The wildcard can match more or other subjects.',
  ),
  'star-inside-token': as.assumed('Jetlab takes {subject} in place of {written}. A * inside a token is no wildcard.'),
  'literal-placeholder': as.assumed("The design has {text} as written. The server's only wildcards are * and >."),
  ephemeral: as.missing('It is ephemeral, so it exists only while its client does.'),
  'default-ack-policy': as.guessed('{consumer} sets no ack policy that Jetlab can read. The design uses explicit.'),
  'only-named': as.missing('Jetlab finds no description that it can read of {places}.'),
  twin: as.leftOut('The file has {name} more than once, and the design has the first one.'),
  'repeated-key': as.leftOut('{key} is set more than once. The design has only its last value.'),
  'unused-fields': as.ignored('Jetlab left out these fields: {places}.'),
  'all-unused-fields': as.ignored('Jetlab left out these fields: {names}.'),
  'more-unused-fields': as.ignored('Jetlab left out {count} other fields.'),
  'unread-lines': as.ignored('Jetlab took nothing from these lines: {ranges}.'),
  'partly-read': as.ignored('Jetlab reads only a part of this block.'),
  'further-document': as.leftOut(
    'Jetlab reads only the first document of the file. Import document {number} by itself.',
  ),
  'plain-document': as.leftOut('Jetlab takes no names from document {number} of the file. Import it by itself.'),
  'commented-out': as.ignored('Jetlab does not read a comment.'),
  'struck-through': as.ignored('{text} is struck through.'),
  'shared-name': as.changed('{places} are one {item} in the design.'),
  'design-mistake': as.assumed('The design has a mistake in its {list}. {mistake}.'),
  'refused-subject': as.assumed('{violation} Jetlab takes it anyway.'),
  'subjects-unread': as.assumed(
    'Jetlab found no subjects of {stream} here. Without any, a stream has its name as its subject.',
  ),
  'name-as-subject': as.changed(
    'In the design, {stream} has no subjects, mirror or sources. So it has its name as its subject, as on a server.',
  ),

  'http-route': as.ignored('It looks like an HTTP route.'),
  'web-address': as.ignored('It is an address on the web.'),
  'no-subject': as.leftOut('It names no subject.'),
  'every-subject': as.ignored('It stands for every subject.'),
  'leading-wildcard': as.leftOut('In NATS, no subject can begin with a wildcard for several tokens.'),
  'of-broker': as.ignored('The broker publishes it.'),
  'of-kafka': as.ignored('Kafka keeps its own state in it.'),
  'same-subject': as.changed('The same subject again.'),
  'other-value': as.detail('{field} {value}'),
  'doubtful-rate': as.assumed('{doubt}'),
  'other-placeholder': as.leftOut('{placeholder} has the values of an earlier placeholder of that name.'),
  'slash-as-separator': as.guessed(
    'Jetlab takes the / in {name} as a separator of tokens. It can also list several names.',
  ),
  'untitled-subjects': as.guessed(
    'Jetlab does not know from a title or key that these are subjects. It takes them as such: {names}.',
  ),
  'possible-headings': as.guessed('Jetlab takes these as subjects, and not as headings: {places}.'),
  'rewritten-names': as.changed('The design has {names}.'),
  'dropped-slashes': as.changed(
    'A subject has no empty tokens, so Jetlab drops a slash at the start or the end of a name, and a second one in a row. The design has {names}.',
  ),
  'possible-name': as.detail('“{words}”, which may be another name'),
  'name-in-purpose': as.guessed('Jetlab takes {further} as a part of the purpose of {name}.'),

  'one-subject': as.assumed('Jetlab takes “{subject}” as one subject.'),
  'impossible-origin': as.assumed('Jetlab takes “{name}” as a stream to copy from. No stream can have that name.'),
  'unit-in-comment': as.assumed('Jetlab takes no unit from a comment, such as “{unit}” for {number}.'),
  'months-in-comment': as.assumed('The comment speaks of months, but {duration} means minutes.'),
  'octal-number': as.assumed("Jetlab does not read {written} as an octal number. The file's own tool may."),
  'inexact-number': as.assumed('{problem}.'),
  'yaml-comma': as.assumed('YAML reads {first},{rest} between braces as {first}.'),
  'yaml-empty': as.assumed('YAML reads {written} as an empty text. Put it in quotes.'),
  'yaml-comment': as.guessed('YAML reads {written} and the rest of the line as a comment.'),
  'joined-accents': as.changed(
    'Jetlab joins letters with their accents (Unicode NFC), which changes their bytes ({places}).',
  ),
  'no-break-spaces': as.changed('Jetlab reads no-break spaces as spaces ({places}).'),
  'zero-width-spaces': as.changed('Jetlab removes zero-width spaces ({places}).'),

  template: as.leftOut(
    'This is a template. Render it first, for example with helm template, to get the values of the chart.',
  ),
  'template-else': as.leftOut('Jetlab takes the first branch, and leaves out what follows {action}.'),
  'template-control': as.guessed('Jetlab reads the file as if {action} were not there.'),
  'chart-values': as.leftOut('Only the chart has the values of {fields}.'),
};
