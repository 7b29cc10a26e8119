import { describe, expect, test } from 'vitest';
import { parseExperiment } from './parse-experiment.ts';

const text = `# What happens to a stream whose leader dies.
name: Kill the leader
hypothesis: R3 loses nothing.
stream:
  name: EXP # created for the run
  subjects: [exp.>]
  num_replicas: 3
publishers:
  - name: p1
    subjects: [exp.a]
    rate: 200
consumers:
  - { name: worker }
steps:
  - { do: wait, for: steady, within: 20s }
  - { do: inject, id: kill, fault: { kind: node.kill, aim: { by: leader, group: stream/EXP } } }
  - { do: wait, for: { publisher: p1, is: publishing }, within: 1.5m }
  - { do: misbehave, id: bad, client: { kind: consumer.nak, consumer: worker } }
  - { do: heal, id: kill }
`;

test('an experiment is read with times in milliseconds and defaults filled in', () => {
  const { file } = parseExperiment(text);

  expect(file).toMatchObject({
    seed: 1,
    stream: { name: 'EXP', storage: 'file', duplicate_window: 120_000 },
    publishers: [{ name: 'p1', size: 128, window: 100, ids: 'own', retries: 'until-acked', patience: 30_000 }],
    steps: [{ within: 20_000 }, {}, { within: 90_000 }, {}, {}],
    expect: { verdict: 'pass' },
  });
});

describe('reports a problem with its line and column', () => {
  test.each([
    ['an unknown condition', 'steady', 'stedy', 15, 22, 'a condition: steady'],
    ['a time without a unit', '20s', '20', 15, 38, 'write a duration with its unit'],
    ['an unknown kind of fault', 'node.kill', 'node.kil', 16, 44, 'such as node.kill, not "node.kil"'],
    ['a group of another stream', 'stream/EXP', 'stream/X', 16, 81, 'There is no group stream/X. Choose'],
    ['a word instead of a number', 'rate: 200', 'rate: fast', 11, 11, 'it must be a number, not "fast"'],
    ['a missing field', '    rate: 200\n', '', 9, 5, 'publishers.0.rate is missing, and must be a number'],
    ['an unknown field', 'id: kill, fault', 'id: kill, typo: 1, fault', 16, 35, 'The field typo does not exist'],
    ['a subject that the stream does not store', 'exp.a', 'other.a', 10, 16, 'EXP does not store other.a'],
    ['an unknown publisher', 'publisher: p1', 'publisher: p2', 17, 35, 'There is no publisher p2'],
    ['an unknown user', 'name: worker', 'name: worker, user: ann', 13, 27, 'There is no user ann'],
    ['an unknown consumer', 'consumer: worker', 'consumer: w', 18, 71, 'There is no consumer w'],
    ['an id that no step has', 'heal, id: kill', 'heal, id: cut', 19, 21, 'No earlier step has the id cut'],
    ['an id that an earlier step has', 'id: bad', 'id: kill', 18, 26, 'An earlier step already has the id kill'],
    ['broken YAML', 'hypothesis: R3', 'hypothesis: [R3', 4, 1, 'Flow sequence'],
  ])('%s', (_, from, to, line, column, reported) => {
    const { file, problems } = parseExperiment(text.replace(from, to));

    expect(file).toBeNull();
    expect(problems[0]).toMatchObject({ line, column });
    expect(problems[0]?.text).toContain(reported);
  });

  test('an empty file', () => {
    expect(parseExperiment('').problems[0]).toMatchObject({ line: 1, column: 1 });
  });
});

test('reports a subject of a permission that no server accepts', () => {
  const users = 'users: [{ name: ann, publish: { deny: [exp..a] } }]\n';

  expect(parseExperiment(users + text).problems).toMatchObject([{ line: 1, field: 'users.0.publish.deny.0' }]);
});

test('reports more replicas than the lab has nodes, but accepts them without a lab', () => {
  const wide = text.replace('num_replicas: 3', 'num_replicas: 5').replace('worker }', 'worker, num_replicas: 4 }');

  const { file, problems } = parseExperiment(wide, 3);

  expect(file).toBeNull();
  expect(problems).toMatchObject([
    { line: 7, field: 'stream.num_replicas', text: '5 replicas need 5 nodes, but the lab has 3' },
    { line: 13, field: 'consumers.0.num_replicas', text: '4 replicas need 4 nodes, but the lab has 3' },
  ]);
  expect(parseExperiment(wide).problems).toEqual([]);
});

test('an unknown field of a fault is named, with the nearest field of that kind of fault', () => {
  const latency = (field: string) =>
    text.replace(/node\.kill, aim: (\{.*?\})/, `link.latency, link: { around: $1 }, ms: 5, ${field}: 5`);

  const problemsOf = (field: string) => parseExperiment(latency(field)).problems;

  expect(problemsOf('jitterMs')).toEqual([]);
  expect(problemsOf('jitter')).toMatchObject([{ line: 16, text: expect.stringContaining('name is jitterMs') }]);
  expect(problemsOf('delay')).toMatchObject([{ text: expect.stringMatching(/the field delay$/) }]);
});
