/**
 * The supported file formats, as text for users. Kept in a separate file, because the importers are expensive to load.
 */
export const IMPORTS =
  'AsyncAPI, nats-server.conf, stream configurations in JSON, NACK, Terraform, a script, topics of Kafka, RabbitMQ or MQTT, constants in source code, or a table, tree or list of subjects';
