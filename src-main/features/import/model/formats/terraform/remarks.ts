import { as } from '../../remarks/wording.ts';

/** The remarks on the resources of Terraform. */
export const TERRAFORM_REMARKS = {
  'terraform-broken': as.missing('Jetlab cannot read all of it.'),
  'terraform-too-many': as.missing('{label} has more than {max} instances. Jetlab left out the rest.'),
  'terraform-open-name': as.missing('Jetlab cannot work out its {field}, which depends on {open}.'),
  'terraform-open-stream': as.missing('Jetlab cannot work out the name of its stream.'),
  'terraform-open-history': as.missing('Jetlab cannot work out its history.'),
  'terraform-module': as.leftOut(
    'Jetlab does not follow the call of a module. If its files are in the folder, the design has once what needs none of its arguments.',
  ),
  'terraform-no-topic': as.leftOut('Jetlab finds no name of it.'),
  'terraform-open-binding': as.leftOut('Jetlab cannot work out what the {name} of {label} is.'),
  'terraform-open-field': as.detail('{field} ({expressions})'),
  'terraform-open-subject': as.detail('the value of {expressions} in {field}'),
  'terraform-no-name': as.detail('a {field}, which is not in the file'),
  'terraform-syntax': as.assumed(
    'Jetlab cannot read this line or the one before. It leaves out a block that has it, and what follows can be missing.',
  ),
  'terraform-open-count': as.assumed('Jetlab cannot work out how many of {label} there are. The design has one.'),
  'terraform-guessed-stream': as.assumed('Jetlab cannot work out the stream of {label}, and calls it {stream}.'),
  'terraform-default': as.guessed('{variable} has its default.'),
  'terraform-like-kafka': as.guessed('Jetlab reads {type} {label} like a topic of Kafka.'),
  'terraform-unused': as.ignored('Jetlab left out {places}.'),
  'terraform-block': as.ignored('the block {type}', { isPhrase: true }),
  'terraform-exchange': as.ignored('Jetlab reads only its name and type, for its bindings.'),
  'terraform-other-type': as.ignored('Jetlab does not read this type.'),
  'terraform-provider': as.ignored('{label} names its own provider. A design has one account and one domain.'),
  'terraform-no-copy': as.ignored('Its count or for_each gives no copy.'),
};
