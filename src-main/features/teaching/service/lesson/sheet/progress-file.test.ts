import { expect, test } from 'vitest';
import type { LearnerRecord } from '../learner-store.ts';
import { learnersIn, progressFile } from './progress-file.ts';

const record = { title: 'Kill', startedAt: 0, lastAt: 0, step: null, doneAt: 1, timesDone: 1 };
const whole = { ...record, doneBy: {}, answers: {}, values: {}, results: [] } as LearnerRecord;
const saved = (id: string, name: string, at: number, records = new Map([['kill', whole]])) => {
  const { file, text } = progressFile({ id, name, createdAt: 0 }, records, at);
  return { name: file, text };
};

test('reads collected files back, with the newer one of each learner', () => {
  const files = [saved('1', 'Zoë B.', 1), saved('2', 'Ada', 5), saved('1', 'Zoë B.', 9, new Map())];

  expect(files[0]?.name).toBe('zoë-b.jetlab-progress.json');
  expect(learnersIn(files)).toEqual([
    { name: 'Ada', records: new Map([['kill', whole]]) },
    { name: 'Zoë B.', records: new Map() },
  ]);
});

test('names the file that has no progress', () => {
  expect(() => learnersIn([saved('1', 'Ada', 1), { name: 'notes.json', text: '{}' }])).toThrow(/notes\.json/);
});
