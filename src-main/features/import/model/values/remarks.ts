import { as } from '../remarks/wording.ts';

/** The remarks on names, amounts and the fields of configurations. */
export const VALUE_REMARKS = {
  'tool-problem': as.detail('{problem}'),
  'unreadable-value': as.detail('{key} is {value}, which Jetlab cannot read as {expected}'),
  'ambiguous-value': as.detail('{key} is {value}, {doubts}'),
  'switch-for-name': as.detail('{key} is {value}, which is no name'),
  'beyond-choice': as.detail('what “{value}” says beyond {key} {choice}'),
  'words-beyond-choice': as.ignored('what “{value}” says beyond {key} {choice}', { isPhrase: true }),
  'likely-nanoseconds': as.guessed(
    '{field} of {name} has no unit. Jetlab reads it as nanoseconds, as the server does.',
  ),
  'already-set': as.detail('{key} is {value}, but {field} is already set'),
  'ignored-by-tool': as.detail('{field}, which {tool} ignores {where}'),
  'wrong-value': as.leftOut('{path} of {name} is {value}, but must be {expected}.'),
  'wrong-inner-value': as.leftOut('{path} of {name} is {value}, but must be {expected}. The design has no {field}.'),
  'unknown-inner-fields': as.assumed(
    'Jetlab does not know {paths} of {name}, and a server may refuse or ignore it. The design keeps it.',
  ),
  'wrong-type': as.leftOut('{path} is {found}, but Jetlab reads only {expected} there.'),
  'more-wrong-types': as.leftOut('{count} more values have a wrong type or are read in another spelling.'),
  'yaml-number': as.assumed(
    'YAML reads {written} as the number {value}. Put it in quotes to keep it as it is written.',
  ),
  'respelled-numbers': as.changed('Jetlab reads these as numbers: {numbers}.'),
  'tool-default': as.changed('{field}: {value} is implied here, as the default of {tool}.', { once: true }),
  nanoseconds: as.assumed('{field} of {name} has no unit. Jetlab reads it as nanoseconds, as the server does.'),
  'bits-as-bytes': as.assumed('Jetlab reads {written} as bytes, although its b can mean bits.'),
  'decimal-or-binary': as.guessed(
    'The unit {unit} can be decimal or binary. Jetlab reads {written} as {bytes} bytes, and such sizes likewise.',
    { once: 'unit' },
  ),
  'ambiguous-key': as.guessed('Jetlab reads “{key}” as {field}.'),
  'years-of-365-days': as.guessed('Jetlab reads “{text}” with years of 365 days.'),
  'as-no-limit': as.assumed('Jetlab reads “{text}” as no limit.'),
  'as-millions': as.guessed('Jetlab reads “{text}” as millions.'),
  'as-subject-list': as.assumed('Jetlab reads “{text}” as a list of subjects.'),
  'word-as-name': as.assumed('Jetlab takes “{text}” under {key} as a name.'),
  'word-as-filter': as.assumed('Jetlab takes “{text}” under {key} as a subject. Remove it for no filter.'),

  'odd-name': as.guessed('Jetlab takes “{name}” as the name of one {of}.', { once: true }),
  'odd-subject': as.assumed('Jetlab takes “{written}” as the subject {subject}. It does not look like one.'),
  'odd-topic': as.assumed('Jetlab takes “{topic}” as one topic. Kafka would refuse that name.'),
  'shortened-name': as.assumed('Jetlab takes {name} as {subject}, without a part of it.'),
  'odd-placeholder': as.guessed('Jetlab takes {written} as one placeholder.'),
  'choice-placeholder': as.guessed('Jetlab takes {written} as one placeholder that is {values}.'),
  'range-placeholder': as.guessed('Jetlab takes {written} as one placeholder from {min} to {max}.'),
  'inner-wildcard': as.changed('NATS has a wildcard for several tokens only at the end, so the subject covers more.'),
  'without-parent': as.changed('Unlike #, > does not match {parent} itself.'),
  'dot-as-separator': as.changed('In NATS a dot separates tokens too.'),
  'without-spaces': as.changed('A subject cannot have spaces.'),

  'invalid-bucket': as.missing('Its {option} is not valid. {problem}.'),
  'long-history': as.missing('Its history is not valid. Clients refuse more than {max}.'),
  'unlimited-history': as.missing('Its history is not valid. A bucket has no unlimited history.'),
  'unknown-history': as.detail('the history of the bucket, so the design keeps only the newest value of each key'),
  'bucket-defaults': as.guessed('In place of what is left out, a new {stream} gets the defaults of a bucket.'),
  'topic-setting': as.detail('{setting} {value}'),
  'unknown-cleanup': as.leftOut('Without it, Jetlab does not know how long messages stay.'),
  'broker-retention': as.leftOut('The topic also deletes by the retention of its broker.'),
  'lost-compaction': as.leftOut(
    'The design lacks compact of the cleanup.policy. It keeps every message for {age}, and not only the last of each key.',
  ),
  'key-not-in-subject': as.leftOut(
    'The topic keeps the last message of each key, but the subject has no token for the key. So the design has keep: forever. Add a token for the key, then declare keep: last.',
  ),
};
