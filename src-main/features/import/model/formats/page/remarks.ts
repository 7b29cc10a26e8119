import { as } from '../../remarks/wording.ts';

/** The remarks on the text of a Markdown page. */
export const PAGE_REMARKS = {
  'command-in-sentence': as.missing('{command} stands in a sentence, so Jetlab does not take it as run.'),
  'section-without-subjects': as.missing(
    'Jetlab finds no subjects of it, and reads no mirrors or sources from a text.',
  ),
  'name-from-title': as.guessed('Jetlab takes “{name}” as the name of a {kind}.'),
  'repeated-setting': as.assumed('Jetlab takes {field} from an earlier item, and not “{value}”.'),
  aside: as.ignored('Jetlab takes {value}, and not “{aside}” after it.'),
  'among-subjects': as.detail('“{words}” among its subjects'),
  'subject-from-text': as.guessed('Jetlab takes {name} as a subject, from the text around it.'),
  'longer-examples': as.changed('Its examples have several tokens at the end.'),
  'general-form': as.ignored('It looks like the general form of others.'),
  example: as.ignored('Jetlab takes it as an example.'),
  'other-word': as.ignored('It looks like a word, code, a file, a host or a subject of the system.'),
};
