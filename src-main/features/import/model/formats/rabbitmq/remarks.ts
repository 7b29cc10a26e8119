import { as } from '../../remarks/wording.ts';

/** The remarks on the exchanges, queues and bindings of RabbitMQ. */
export const RABBITMQ_REMARKS = {
  'rabbit-key-in-chart': as.leftOut('{title}. Only the chart has the values of {fields}.'),
  'rabbit-empty-binding': as.leftOut('It has neither an exchange nor a key.'),
  'rabbit-catch-all': as.leftOut(
    'With #, {destination} gets all keys of {exchange}. In the design it gets only {exchange}.>.',
  ),
  'rabbit-no-bindings': as.assumed('Jetlab has read no bindings, so it takes the name of each queue as its subject.'),
  'rabbit-hosts': as.assumed('The virtual hosts {hosts} are one design now, but RabbitMQ keeps them apart.'),
  'rabbit-which-exchange': as.assumed(
    'Jetlab cannot tell which exchange {exchange} the binding means. It takes the {type} exchange.',
  ),
  'rabbit-plain-token': as.assumed('The design has a wildcard for {token} in {key}. A {type} exchange does not.'),
  'rabbit-wildcard': as.assumed('The design has a wildcard in {key}. A {type} exchange does not.'),
  'rabbit-type': as.guessed('Jetlab does not know exchanges of the type {type}. It reads them like topic exchanges.'),
  'rabbit-unbound': as.ignored('Jetlab finds no binding of it.'),
  'rabbit-other-kind': as.ignored('{title} is no exchange, queue or binding.'),
  'rabbit-unused-key': as.ignored('A {type} exchange does not use the key {key}.'),
  'rabbit-of-exchange': as.ignored('The binding belongs to the exchange {exchange}.'),
  'rabbit-to-exchange': as.ignored('The design does not pass {subject} on to the exchange {destination}.'),
  'rabbit-exchange-name': as.ignored(
    'Jetlab left out the name of the exchange {exchange}, and took its keys as subjects.',
  ),
  'rabbit-no-key': as.changed('The binding uses no key, so its subject has the name of the exchange {exchange}.'),
  'rabbit-prefixed-key': as.changed('The key {key} has the name of its exchange {exchange} before it.'),
};
