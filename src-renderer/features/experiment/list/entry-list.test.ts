import { expect, test } from 'vitest';
import type { ExperimentEntry } from '#broker/experiment/model/experiment.ts';
import { sampleSummary } from '../sample-run.ts';
import { freeFileName, groupEntries, lastRunOf } from './entry-list.ts';

const entry = (file: string, from: ExperimentEntry['from'], over: Partial<ExperimentEntry> = {}): ExperimentEntry => ({
  file,
  from,
  name: file,
  hypothesis: '',
  explanation: '',
  expected: 'pass',
  topic: 'nodes',
  needs: [],
  destructive: false,
  problems: [],
  ...over,
});

test('lists the user’s files first, then the catalogue by topic, and searches the explanations', () => {
  const entries = [
    entry('kill.yaml', 'catalogue', { explanation: 'A process that ends without a word.' }),
    entry('cut.yaml', 'catalogue', { topic: 'network' }),
    entry('mine.yaml', 'workspace'),
  ];

  expect(groupEntries(entries, '').map((group) => group.title)).toEqual([
    'Your files',
    'Nodes fail',
    'The network fails',
  ]);
  expect(groupEntries(entries, 'Process word')).toMatchObject([{ entries: [{ file: 'kill.yaml' }] }]);
  expect(groupEntries(entries, 'nothing')).toEqual([]);
});

test('the last run of an experiment is the newest of its name', () => {
  const runs = [
    sampleSummary({ runId: 'b', name: 'Cut' }),
    sampleSummary({ runId: 'c' }),
    sampleSummary({ runId: 'a' }),
  ];

  expect(lastRunOf({ name: 'Kill the leader under load' }, runs)?.runId).toBe('c');
  expect(lastRunOf({ name: 'Elsewhere' }, runs)).toBeNull();
});

test('gives a copy the first free file name', () => {
  const entries = [entry('kill.yaml', 'catalogue'), entry('kill.yaml', 'workspace'), entry('kill-2.yaml', 'workspace')];

  expect(freeFileName('kill.yaml', entries)).toBe('kill-3.yaml');
  expect(freeFileName('kill-2.yaml', entries)).toBe('kill-3.yaml');
  expect(freeFileName('cut.yaml', entries)).toBe('cut.yaml');
});
