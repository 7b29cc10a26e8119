import { as } from '../../remarks/wording.ts';

/** The remarks on the output of `nats stream info` and `nats consumer info`. */
export const PRINTED_INFO_REMARKS = {
  'printed-state': as.ignored('The design does not have the state of the streams and consumers.'),
  'printed-as-durable': as.guessed('Jetlab takes {name} as durable. The output does not say whether it is.'),
  'printed-rounded': as.guessed('{label} is exactly {value}. The nats command prints it rounded.'),
  'printed-metadata': as.detail('the metadata {key}'),
  'printed-line': as.detail('the line “{text}”'),
  'printed-in-section': as.detail('{label} {value} under {section}'),
  'printed-twice': as.detail('a second {label}, {value}'),
};
