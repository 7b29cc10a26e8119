import { as } from '../../remarks/wording.ts';

/** The remarks on the pages of an EventCatalog. */
export const EVENT_CATALOG_REMARKS = {
  'catalog-link-without-id': as.leftOut('An item of {list} has no id.'),
  'catalog-no-id': as.leftOut('Jetlab found no id of it.'),
  'catalog-same-id': as.leftOut('{last} has the id {id} too. The design has that one.'),
  'catalog-other-values': as.leftOut('The parameter {name} is in the design as another channel describes it.'),
  'catalog-id-as-subject': as.assumed('No channel gives an address for these, so their ids are subjects: {ids}.'),
  'catalog-borrowed-channel': as.guessed(
    '{id} names no channel for {message}. Jetlab takes what others name: {subjects}.',
  ),
  'catalog-version': as.guessed('It names version {version} of {id}. Jetlab takes version {read}.'),
  'catalog-same-service': as.guessed('{last} has the id {id} too. Jetlab takes both.'),
  'catalog-borrowed-values': as.guessed('{placeholder} has the values that another channel gives it.'),
  'catalog-idle-service': as.ignored('Jetlab finds no list of what it sends or receives.'),
  'catalog-channel-facts': as.ignored('The design has the channel {id} without its {lost}.'),
  'catalog-page-text': as.ignored('Jetlab reads only the front matter of {pages}.'),
  'catalog-owners': as.ignored('It has several owners, and the design has the first one.'),
  'catalog-parameter': as.ignored('The parameter {name} is in no subject.'),
  'catalog-same-name': as.changed('The services {ids} have one name, {name}. The design has their ids.'),
};
