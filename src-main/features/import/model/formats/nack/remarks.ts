import { as } from '../../remarks/wording.ts';

/** The remarks on the resources of NACK. */
export const NACK_REMARKS = {
  'nack-invalid': as.missing('{problem} The design lacks the whole resource.'),
  'nack-in-chart': as.missing('Only the chart has its {field}.'),
  'nack-other-account': as.missing('The design has the stream {stream} of {owner}.'),
  'nack-patch': as.missing(
    'It has no {field}, so it looks like a patch of another resource. Import what kustomize build prints.',
  ),
  'nack-wrong-type': as.missing('Its {field} must be {expected}.'),
  'nack-unquoted': as.missing('Its {field} must be text, also for Kubernetes. Put the value in quotes.'),
  'nack-no-stream': as.missing('Its streamName is empty.'),
  kustomization: as.leftOut(
    'Jetlab does not apply the patches and names of kustomize. Import what kustomize build prints.',
  ),
  'nack-deliver-policy': as.leftOut('NACK has no deliverPolicy {policy}, which {name} sets.'),
  'nack-no-durable': as.leftOut('{name} sets no durableName, so the consumer has no name.'),
  'nack-empty': as.leftOut('{field} of {title} is empty.'),
  'nack-inner-field': as.leftOut('Jetlab does not know the field {path} of {of}.'),
  'nack-transforms': as.leftOut('The sources of {bucket} map all keys, without their subjectTransforms.'),
  'nack-duration': as.assumed(
    'Jetlab takes {field} {value}. NACK refuses it, because it knows only units such as h, m and s.',
  ),
  'nack-ack-wait': as.assumed(
    '{name} sets no ackWait. NACK then uses 1 ns, but the design has the 30 s of the server.',
  ),
  'name-of-resource': as.guessed('{name} has no {field}, so the {kind} gets the name of the resource.'),
  'nack-default': as.guessed('{name} sets no {field}. NACK then uses {value}, and so does the design.'),
  'nack-foreign': as.ignored('It is not a resource of NACK.'),
  'nack-other-kind': as.ignored('Jetlab does not read this kind.'),
  'nack-stream-name': as.ignored('A Stream has no streamName.'),
  'nack-ignored': as.ignored('{name} sets {field}, which NACK ignores {where}.'),
  'nack-other-bucket': as.ignored('{field} of {name} is {value}, but Jetlab does not read it for the kind {kind}.'),
  'nack-bucket-fields': as.ignored('A bucket has no {unused}.'),
};
