import { as } from '../../remarks/wording.ts';

/** The remarks on a nats-server.conf. */
export const SERVER_CONF_REMARKS = {
  'conf-include': as.leftOut('Jetlab did not read the included file {file}. Import a folder that has both files.'),
  'conf-account-name': as.leftOut(
    'The design does not list its only account, {account}, and an export names it otherwise. To keep the name, add it under accounts.',
  ),
  'conf-no-destination': as.leftOut('Jetlab finds no subject of a destination.'),
  'conf-import-no-account': as.leftOut('An import of {owner} names no account.'),
  'conf-lost-import': as.leftOut('{owner} imports {subject} from {account}, which is not in the design.'),
  'conf-open-subjects': as.leftOut(
    'The file uses {variables} for subjects and does not say what it is. Jetlab left it out. Import the whole folder if another file has it.',
  ),
  'conf-odd-item': as.leftOut('The list of {key} has an item that is no subject.'),
  'conf-excluded': as.leftOut('Jetlab reads {first}, and not {key} beside it.'),
  'conf-single-user': as.leftOut(
    'The server ignores {key} beside a single user, so {name} may do everything, also in the design. To restrict {name}, put it into a list of users.',
  ),
  'conf-denies-all': as.assumed(
    'No allowed subject is left here, so the design denies > instead. Remove that deny when you add the subjects.',
  ),
  'conf-allows-more': as.assumed('With subjects of {key} left out, the design can allow more than the file.'),
  'conf-synonyms': as.assumed(
    '{first} and {second} are one option, and the server takes either. The design has {first}.',
  ),
  'conf-no-number': as.assumed(
    'Jetlab cannot read the {key} {written} as a whole number, so the design has the default.',
  ),
  'conf-weight': as.assumed('Jetlab takes the weight {weight}, although the most is 100.'),
  'conf-lent-variable': as.assumed(
    '{path} uses {names} from another file. nats-server 2.15 does not find it there and does not start: set it in {path} itself.',
  ),
  'conf-unquoted': as.guessed(
    'Jetlab takes a name with $ and dots as it is written. Without quotes, the server reads it as a variable.',
  ),
  'conf-reassigned': as.guessed('{key} is set more than once. Each use gets the value that stands before it.'),
  'conf-no-login': as.guessed('An item of users has no login. The design calls it user.'),
  'conf-no-user': as.guessed('A password has no user. In a list of users, the design calls it user.'),
  'conf-sharing': as.ignored('Jetlab took only the subjects in the exports and imports of {sharing}.'),
  'conf-system': as.ignored('It is the account of the servers themselves.'),
  'conf-entry': as.ignored('Jetlab left out all of the file but the entry {key}.'),
  'conf-other-document': as.ignored('Jetlab took nothing from the document that begins here.'),
  'conf-not-inherited': as.ignored(
    'No listed user inherits {key}. The design has only the subjects that they allow, and no role for them.',
  ),
  'conf-nkey': as.ignored('A design has no NKey logins. This user is a role, which an export gives a password.'),
  'conf-global-account': as.changed(
    'Users and mappings outside of the accounts are in the account {name} of the design.',
  ),
  'conf-not-shared': as.changed('These accounts do not share it.'),
  'conf-same-subjects': as.changed(
    'Several accounts use the same subjects, each for itself: {subjects}. The design has each of them once. If they mean different things, take one account alone.',
  ),
  'conf-same-user': as.changed('An earlier user has the same name.'),
};
