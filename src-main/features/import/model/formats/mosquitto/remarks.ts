import { as } from '../../remarks/wording.ts';

/** The remarks on an access control list of Mosquitto. */
export const MOSQUITTO_REMARKS = {
  'acl-wider': as.assumed('{name} has >, which matches more than {rule}.'),
  'acl-pattern': as.assumed('The role {name} has {subject}. Mosquitto applies {rule} to each user instead.'),
  'acl-no-pattern': as.assumed('{name} has {subject}, but Mosquitto fills in {rule} only in a pattern.'),
  'acl-wildcard': as.assumed('{name} has {subject}, but {rule} has no such wildcard for Mosquitto.'),
  'acl-system': as.guessed('{name} has {subject} for {rule}. In NATS, $SYS has other subjects.'),
  'acl-parent': as.changed('For {rule}, {name} has {subject} and {parent}.'),
};
