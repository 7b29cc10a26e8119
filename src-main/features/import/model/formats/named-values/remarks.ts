import { as } from '../../remarks/wording.ts';

/** The remarks on the names in a file of settings. */
export const NAMED_VALUES_REMARKS = {
  'keys-above': as.leftOut('Jetlab takes no stream, consumer, service or direction from the keys {places}.'),
  'names-beside-commands': as.leftOut('Jetlab took only the commands, and left out the names {places}.'),
  'set-elsewhere': as.leftOut('Its value is set elsewhere.'),
  'templated-name': as.leftOut('A template makes the name.'),
  'item-without-name': as.leftOut('Jetlab finds no name, topic or subject in it.'),
  'beside-names': as.leftOut('Other entries have a name of several tokens as a value.'),
  'label-or-name': as.leftOut('It can be a label or a name. Jetlab took the names below it.'),
  'subject-by-key': as.assumed('Jetlab takes “{name}” as a subject, because its key is {key}.'),
  'setting-as-subject': as.assumed('Jetlab takes {text} as a subject, although its key is {label}.'),
  'keys-as-prefix': as.assumed('Jetlab takes the keys above a name as its first tokens, as in {name}.'),
  'by-keys': as.guessed(
    'Jetlab has no schema of this file. It picks names by their keys, so it can miss a subject or take a wrong one.',
  ),
  'keys-as-tokens': as.guessed('Jetlab takes each key as a token and a value as a purpose, in {places}.'),
  'value-as-name': as.guessed('Jetlab takes {own} as the name, and not its key {name}.'),
  'grouping-keys': as.guessed('Jetlab takes the names below {keys} as subjects, whatever such a key means.'),
  'only-names': as.ignored('Jetlab took only the names of topics, and left out {places}.'),
  'negated-key': as.ignored('It seems to list what is not used.'),
  'after-topic': as.ignored(':{rest} after the name', { isPhrase: true }),
  'value-no-name': as.ignored('It does not look like a name.'),
  'unquoted-name': as.ignored('It is {kind}. Put it in quotes if it is a name.'),
  'kubernetes-account': as.ignored('It is an account of Kubernetes.'),
  'setting-or-name': as.ignored('It can be a setting or a name.'),
  'without-keys': as.changed('The design has the names without their keys: {keys}.'),
};
