import { as } from '../remarks/wording.ts';

/** The remarks on joining files, designs and subjects. */
export const MERGE_REMARKS = {
  'merge-assumption': as.guessed('{assumption}'),
  'merge-conflict': as.leftOut('{holder} has the {kind} {name} too, and its values stay. They differ in {fields}.'),
  'merge-twin': as.leftOut('{holder} has the {kind} {name} too, and its values stay. They differ.'),
  'merge-schema': as.leftOut(
    '{holder} has the schema {name} too, and its values stay. They differ. The subjects of both have that schema.',
  ),
  'account-name': as.ignored(
    'The design lacks the name of the account {account}. An export names its account after the design.',
  ),
  'summed-rates': as.changed('{subject} has the sum of {count} rates.'),
  'lost-in-placeholder': as.leftOut('{merged} does not have the {fields} of {subject}.'),
  'gained-in-placeholder': as.guessed('As {merged}, {subject} also has the {fields} of others.'),
  'rate-as-zero': as.guessed('{subject} has no rate, so it counts as 0 in that of {merged}.'),
  'same-resource': as.assumed('There is another {resource}. Kubernetes keeps one of them, and Jetlab takes both.'),
};
