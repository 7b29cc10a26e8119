import { consumerName, type Design } from '../document.ts';
import { withFlows } from '../flow/with-flows.ts';
import { Coverage } from '../match/coverage.ts';
import { placeholdersByName, sampleSubject } from '../placeholder.ts';
import { comment } from './model.ts';

const PUBLISHERS = 8;
const CONSUMERS = 4;
const SAMPLES = 8;
/** The highest rate, in messages per second, at which one client of an experiment can publish. */
const RATE = 20_000;
const SIZE = { least: 48, most: 100_000 };

/**
 * Returns an experiment file that reproduces the planned load of the design's busiest stream. The experiment uses a
 * stream of its own, with subjects below `exp.`, and kills that stream's leader. It changes no planned stream.
 */
export function experimentFile(design: Design): string {
  const coverage = new Coverage(design);
  const placeholders = placeholdersByName(design.placeholders);
  const planned = withFlows(design).subjects.filter((subject) => (subject.rate ?? 0) > 0);
  const taken = (stream: string) =>
    planned.filter((item) => coverage.capturesOf(item.subject).some((capture) => capture.stream === stream));
  const [busiest] = design.streams
    .map((stream) => ({ stream, load: taken(stream.name).reduce((sum, item) => sum + (item.rate ?? 0), 0) }))
    .filter((item) => item.load > 0)
    .toSorted((a, b) => b.load - a.load);
  if (busiest === undefined) return '# The design has no stream with a planned rate, so there is no load to test.\n';

  const { stream } = busiest;
  const name = nameOf(`EXP_${stream.name}`);
  const prefix = `exp.${name.toLowerCase()}`;
  const replicas = Math.min(3, Math.max(1, Number(stream['num_replicas'] ?? 3)));
  const names = new Set<string>();
  const publishers = taken(stream.name)
    .toSorted((a, b) => (b.rate ?? 0) - (a.rate ?? 0))
    .slice(0, PUBLISHERS)
    .map((item) => {
      const samples = Array.from(
        { length: SAMPLES },
        (_, seed) => `${prefix}.${sampleSubject(item.subject, placeholders, seed)}`,
      );
      const subjects = [...new Set(samples)].filter((subject) => subject.length <= 200);
      const rate = Math.min(RATE, Math.max(1, Math.round(item.rate ?? 1)));
      const size = Math.min(SIZE.most, Math.max(SIZE.least, Math.round(item.size ?? SIZE.least)));
      const words = item.subject.split('.').filter((token) => /^[A-Za-z0-9_-]+$/.test(token));
      const publisher = unique(nameOf(words.join('-') || 'publisher'), names);
      return { name: publisher, subjects: subjects.length > 0 ? subjects : [`${prefix}.x`], rate, size };
    });
  const workers = design.consumers
    .filter((consumer) => consumer.stream === stream.name)
    .slice(0, CONSUMERS)
    .map((consumer) => unique(nameOf(consumerName(consumer) || 'worker'), names));
  const lines = [
    `name: ${JSON.stringify(comment(`${stream.name} of ${design.name} under its planned load`).slice(0, 100))}`,
    'hypothesis: Killing the leader under the planned load loses no acked message and stops publishing for less than 12 s.',
    `explanation: ${JSON.stringify(`Made from the design ${comment(design.name)}: rates and sizes as planned for ${stream.name}, on a stream of the experiment's own.`)}`,
    'seed: 1',
    `expect: { verdict: ${replicas === 3 ? 'pass' : 'fail'} }`,
    `stream: { name: ${name}, subjects: [${prefix}.>], num_replicas: ${replicas} }`,
    'publishers:',
    ...publishers.map((publisher) => `  - ${JSON.stringify(publisher)}`),
    ...(workers.length === 0 ? [] : ['consumers:', ...workers.map((worker) => `  - { name: ${worker} }`)]),
    'steps:',
    '  - { do: wait, for: steady, within: 30s }',
    `  - { do: inject, id: kill, fault: { kind: node.kill, aim: { by: leader, group: stream/${name} } } }`,
    '  - { do: wait, for: new-leader, within: 20s }',
    '  - { do: wait, for: publishing, within: 15s }',
    '  - { do: heal, id: kill }',
    '  - { do: wait, for: whole, within: 60s }',
    'limits: { publishGap: 12s, recovery: 12s, whole: 60s }',
  ];
  return `${lines.join('\n')}\n`;
}

/** Turns a text into a valid name: letters, digits, - and _, with a letter first. */
function nameOf(text: string): string {
  const clean = text.replace(/[^A-Za-z0-9_-]+/g, '-').replace(/^[^A-Za-z]+/, '');
  return (clean === '' ? 'x' : clean).slice(0, 28);
}

function unique(name: string, taken: Set<string>): string {
  let free = name;
  for (let n = 2; taken.has(free); n += 1) free = `${name}-${n}`;
  taken.add(free);
  return free;
}
