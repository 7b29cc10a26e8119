import { as } from '../../remarks/wording.ts';

/** The remarks on lists and trees of names. */
export const LIST_REMARKS = {
  'listed-single-token': as.leftOut('The other names of its line have several tokens.'),
  'listed-setting': as.ignored('It looks like a setting with its value.'),
  'listed-description': as.ignored('It seems to describe the name above it.'),
  'listed-no-name': as.ignored('It does not look like a name.'),
  'listed-keys': as.guessed('Jetlab takes the keys of the file as subjects, and their values as purposes.'),
  'listed-among-words': as.guessed('Jetlab picks {name} from the words of its line.'),
  'listed-words': as.ignored('“{words}”', { isPhrase: true }),
  'listed-until-blank': as.guessed(
    'Jetlab ends these names at a blank, although the next word can be a part of them: {places}.',
  ),
  'listed-unticked': as.guessed('Jetlab takes these as subjects, although they are not ticked: {places}.'),
  'flattened-tree': as.assumed('Jetlab takes each name alone, and does not join an indented one to the name above it.'),

  'tree-branch': as.ignored('Jetlab takes only the ends of the branches as subjects.'),
  'tree-single-token': as.ignored('The other names have several tokens.'),
  'tree-parent': as.guessed('Jetlab takes {parent} only as the beginning of the names below it, as in {name}.'),
  'tree-uneven': as.assumed('The indentation above is uneven, so a name there can lack a token.'),
  'tree-tabs-and-spaces': as.assumed(
    'The tree is indented with tabs and with spaces, so a name can be at another level.',
  ),
  'tree-nameless-branch': as.assumed(
    'Jetlab finds no name in this line, so the names below it can be in the wrong branch.',
  ),
};
