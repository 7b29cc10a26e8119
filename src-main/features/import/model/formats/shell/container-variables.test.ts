import { describe, expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

describe.each([
  '[nats, stream, add, A, --subjects, "SUBJECT"]',
  '[stream, add, A, --subjects, "SUBJECT"]',
  "nats stream add A --subjects 'SUBJECT'",
  `sh -c "P=own; nats stream add A --subjects 'SUBJECT'"`,
])('in Compose, with the command %s', (command) => {
  const compose = (subject: string): string =>
    `services:\n  init:\n    image: natsio/nats-box\n    environment: {P: prod}\n    command: ${command.replace('SUBJECT', () => subject)}\n`;
  const subjectsOf = (subject: string) => read(compose(subject)).design.streams[0]?.subjects;

  test('a default is assumed, whatever the container and the script set', () => {
    expect(subjectsOf('${P:-dev}.a')).toEqual(['dev.a']);
    expect(gapsOf(compose('${P:-dev}.a'))).toContain('P has its default, dev.');
  });

  test('only $$ is certainly a $', () => {
    expect(subjectsOf('$$JS.EVENT.a')).toEqual(['$JS.EVENT.a']);
    expect(gapsOf(compose('$$JS.EVENT.a'))).not.toContain('Compose reads');
    expect(gapsOf(compose('$JS.EVENT.a'))).toContain('Compose reads');
  });
});

test('a job of GitLab CI with services is not read as Compose', () => {
  const job = 'services: [nats]\ninit:\n  script: |\n    R=3\n    nats stream add A --subjects a --replicas ${R:-1}\n';

  expect(read(job).design.streams).toMatchObject([{ num_replicas: 3 }]);
});
