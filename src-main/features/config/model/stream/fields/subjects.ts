import { streamStep } from './field.ts';

const field = streamStep('subjects');

export const subjectFields = [
  field('name', 'Name', 'text', {
    editable: 'no',
    doc: 'The name of the stream. At most 255 bytes, without spaces or . * > / \\',
  }),
  field('description', 'Description', 'text', {
    default: '',
    since: '2.4.0',
    doc: 'A note for people, at most 4,096 bytes.',
  }),
  field('subjects', 'Subjects', 'subjects', {
    doc: 'The stream stores messages on these subjects. Two streams cannot have the same subject. A configuration without subjects gets the name of the stream as its subject.',
  }),
  field('mirror', 'Mirror of', 'object', {
    editable: {
      only: 'You cannot change it. You can remove it (since 2.12); the mirror then becomes an independent stream.',
    },
    doc: 'Copies one other stream with its sequences. You cannot publish to a mirror, and it has no subjects.',
  }),
  field('sources', 'Sources', 'objects', {
    doc: 'Copies messages from other streams into this one. They get new sequences.',
  }),
  field('subject_transform', 'Subject transform', 'object', {
    since: '2.10.0',
    doc: 'Changes the subject of a message before it is stored.',
  }),
  field('republish', 'Republish', 'object', {
    since: '2.9.0',
    doc: 'After the stream has stored a message, the server publishes it again on another subject.',
  }),
];
