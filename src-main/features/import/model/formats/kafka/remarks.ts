import { as } from '../../remarks/wording.ts';

/** The remarks on the files that define Kafka topics. */
export const KAFKA_REMARKS = {
  'kafka-other-resource': as.ignored('It is no topic.'),
  'kafka-nameless-topic': as.leftOut('Jetlab found no name of it.'),
  'kafka-name-in-chart': as.leftOut('Only the chart has its name: {expression}.'),
  'kafka-second-field': as.leftOut('Jetlab reads {first}, and not {field} beside it.'),
  'kafka-other-broker': as.guessed('Jetlab reads {resource} like a topic of Kafka.'),
  'not-of-strimzi': as.guessed('Jetlab reads {field} as {own}. Strimzi does not know it.'),
  'julie-access-rights': as.leftOut('Jetlab took the declared topics, and not those that only have access rights.'),
  'julie-late-key': as.assumed('Jetlab takes {key} as a part of the name of each topic.'),
  'julie-empty-project': as.ignored('Jetlab takes nothing from a project without topics.'),
  'topicctl-no-partitions': as.leftOut('Jetlab finds no partitions, and does not take it as a topic.'),
};
