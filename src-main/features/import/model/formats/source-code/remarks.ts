import { as } from '../../remarks/wording.ts';

/** The remarks on the names in a program. */
export const SOURCE_CODE_REMARKS = {
  'created-by-program': as.missing(
    'The program creates streams or consumers with {places}. Run it against the lab, and take the design from what it did: jetlab design discover.',
  ),
  'not-parsed': as.guessed(
    'Jetlab does not parse the program. It picks texts by the words beside them, so it can miss a subject or take a wrong one.',
  ),
  'part-of-name': as.leftOut('It looks like a part of a name that the program puts together.'),
  'start-of-names': as.ignored('It looks like the beginning of other names.'),
  'beside-prefix': as.leftOut('Its line has a prefix, a suffix or a base, so it may be only a part of a name.'),
  'title-or-setting': as.ignored('It looks like a title or a setting, and not like a subject.'),
  'other-text': as.ignored('It does not look like a subject.'),
  'rest-of-line': as.ignored('The line also has {parts}.'),
  'subject-by-call': as.guessed('Jetlab takes {name} as a subject, because its line publishes or subscribes.'),
  'subject-by-file': as.guessed('Jetlab takes {name} as a subject, because of the name of the file.'),
  'in-expression': as.assumed(
    '{name} is in an expression that Jetlab does not work out. It takes the text as the subject.',
  ),
  'key-as-subject': as.guessed('Jetlab takes the key {name} as a subject.'),
  reassigned: as.guessed('{constant} is set more than once. Jetlab takes each value.'),
  'continued-constant': as.assumed('The program adds to {constant}, so {name} may be only a part of a name.'),
  'other-meaning': as.assumed('Jetlab takes {name} as a subject, although its line has “{word}”.'),
  'constant-as-placeholder': as.assumed('{written} looks like a constant. The design has a placeholder for it.'),
};
