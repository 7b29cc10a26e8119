import { expect, test } from 'vitest';
import { importDesign } from './index.ts';
import { RENDER } from './kubernetes.ts';
import { gapsOf } from './testing/read-import.ts';

test('a Helm template that sets a field in both branches gets the advice to render it', () => {
  const branches = '  {{- if .Values.prod }}\n  replicas: 3\n  {{- else }}\n  replicas: 1\n  {{- end }}\n';
  const text = `apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nspec:\n  name: A\n  subjects: [a]\n${branches}`;

  expect(importDesign(text, 'file').fault).toContain(RENDER);
});

test('the limits of a backoff that is left out are shown as durations', () => {
  const text = 'nats consumer add A w --pull --backoff linear --backoff-min 1s --backoff-max 1m';

  expect(gapsOf(text)).toContain('backoff_min 1s, backoff_max 1m');
});
