import { streamStep } from './field.ts';

const field = streamStep('storage');

export const storageFields = [
  field('storage', 'Storage', 'choice', {
    default: 'file',
    editable: 'no',
    doc: 'Where the servers keep the messages.',
    choices: [
      { value: 'file', doc: 'On disk. The messages survive a restart.' },
      { value: 'memory', doc: 'In memory. After a restart a server copies the messages from the other replicas.' },
    ],
  }),
  field('num_replicas', 'Replicas', 'count', {
    default: 1,
    doc: 'How many servers store each message, 1 to 5. With three replicas one server can be down, with five two.',
  }),
  field('placement', 'Placement', 'object', {
    editable: {
      only: 'A change moves the stream and copies every message. You cannot change the number of replicas at the same time.',
    },
    doc: 'Which servers can store the stream: the name of a cluster, and tags that a server must have.',
  }),
  field('compression', 'Compression', 'choice', {
    default: 'none',
    since: '2.10.0',
    doc: 'How the servers write blocks to disk. No effect for memory storage.',
    choices: [
      { value: 'none', doc: 'Not compressed.' },
      { value: 's2', doc: 'Compressed. Text and JSON need less disk space, but more CPU.' },
    ],
  }),
  field('persist_mode', 'Persist mode', 'choice', {
    default: 'default',
    since: '2.12.0',
    editable: 'no',
    doc: 'When the server acks a message.',
    choices: [
      { value: 'default', doc: 'After it has written the message to the file (not synced to disk).' },
      { value: 'async', doc: 'Perhaps before it has written the message. Only with file storage and one replica.' },
    ],
  }),
];
