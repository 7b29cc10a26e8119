import { expect, test } from 'vitest';
import { RENDER } from '../source/kubernetes.ts';
import { gapsOf, read } from '../testing/read-import.ts';

test('a Helm template that sets a field in both branches gives its first branch, and the advice to render it', () => {
  const branches = '  {{- if .Values.prod }}\n  replicas: 3\n  {{- else }}\n  replicas: 1\n  {{- end }}\n';
  const text = `apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nspec:\n  name: A\n  subjects: [a]\n${branches}`;

  expect(read(text).design.streams).toMatchObject([{ num_replicas: 3 }]);
  expect(gapsOf(text).split('\n')).toEqual(
    expect.arrayContaining([
      'Assumed, line 6: Jetlab reads the file as if {{- if .Values.prod }} were not there.',
      'Left out, line 8: Jetlab takes the first branch, and leaves out what follows {{- else }}.',
      `Left out: ${RENDER}`,
    ]),
  );
});

test('the limits of a backoff that is left out are shown as durations', () => {
  const text = 'nats consumer add A w --pull --backoff linear --backoff-steps $N --backoff-min 1s --backoff-max 1m';

  expect(gapsOf(text)).toContain('backoff_min 1s, backoff_max 1m');
});
