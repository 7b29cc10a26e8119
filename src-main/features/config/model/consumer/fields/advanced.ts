import { consumerStep } from './field.ts';

const field = consumerStep('advanced');

export const advancedFields = [
  field('num_replicas', 'Replicas', 'count', {
    default: 0,
    since: '2.9.0',
    doc: 'How many servers store the state of the consumer. 0 means as many as the stream; an ephemeral consumer of a limits stream then has one.',
  }),
  field('mem_storage', 'State in memory', 'switch', {
    since: '2.9.0',
    editable: 'no',
    doc: 'The servers keep the state of the consumer in memory, even if the stream is on disk.',
  }),
  field('pause_until', 'Paused until', 'time', {
    since: '2.11.0',
    editable: 'no',
    doc: 'The consumer delivers nothing before this time. Pause and Resume change it later.',
  }),
  field('priority_policy', 'Priority policy', 'choice', {
    of: 'pull',
    default: 'none',
    since: '2.11.0',
    doc: 'Which of several clients gets the messages.',
    choices: [
      { value: 'none', doc: 'Every client that pulls.' },
      { value: 'overflow', doc: 'A client gets messages only when more are pending than it has specified.' },
      { value: 'pinned_client', doc: 'Only one client. Another client takes over when the first one stops.' },
      { value: 'prioritized', doc: 'The client with the lowest priority number first.', since: '2.12.0' },
    ],
  }),
  field('priority_groups', 'Priority groups', 'texts', {
    of: 'pull',
    since: '2.11.0',
    doc: 'Names of the groups. Each has at most 16 characters from A-Z a-z 0-9 - _ / =',
  }),
  field('priority_timeout', 'Pin timeout', 'nanos', {
    of: 'pull',
    default: 120_000_000_000,
    since: '2.11.0',
    doc: 'With pinned_client: if the pinned client does not pull for this long, another client takes over.',
  }),
  field('metadata', 'Metadata', 'metadata', {
    since: '2.10.0',
    doc: 'Your own names and values, at most 128 KiB together. The server uses names that begin with _nats.',
  }),
];
