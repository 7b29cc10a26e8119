import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { INVARIANTS } from '#broker/experiment/check/registry.ts';
import { isMemberStep } from '#broker/experiment/model/experiment-file.ts';
import { TEST_ENTRIES } from '#core/testing/test-core.ts';
import { parseExperiment } from './file/parse-experiment.ts';

const dir = TEST_ENTRIES.catalogue;
const catalogue = readdirSync(dir).map((name) => ({ name, text: readFileSync(join(dir, name), 'utf8') }));
const known = new Set(INVARIANTS.map(({ id }) => id));

describe.each(catalogue)('$name', ({ text }) => {
  const { file, problems } = parseExperiment(text);

  test('can be run', () => {
    expect(problems).toEqual([]);
  });

  test('has an explanation, and marks its hypothesis if it is false', () => {
    expect(file?.explanation.length).toBeGreaterThan(200);
    expect(file?.hypothesis.endsWith('(This is false.)')).toBe(file?.expect.verdict === 'fail');
  });

  test('has a fault, a bad client or a change, and expects only known invariants to be violated', () => {
    const acts = file?.steps.filter(
      (step) => ['inject', 'misbehave', 'change'].includes(step.do) || isMemberStep(step),
    );
    expect(acts?.length).toBeGreaterThan(0);
    expect(file?.expect.violated.filter((id) => !known.has(id))).toEqual([]);
    expect(file?.expect.violated.length === 0).toBe(file?.expect.verdict === 'pass');
  });

  test('clears every fault that does not end by itself', () => {
    const healed = new Set(file?.steps.flatMap((step) => (step.do === 'heal' ? [step.id] : [])));
    // Replacing a node also ends the fault on that node, so count that fault as healed.
    for (const step of file?.steps ?? [])
      if (step.do === 'node.replace' && 'fault' in step.node) healed.add(step.node.fault);
    const left = file?.steps.flatMap((step) =>
      step.do === 'inject' && !('program' in step.fault) && isLasting(step.fault.kind) ? [step.id] : [],
    );
    // Only an experiment that expects `pass` must heal its faults. A failed step ends a run early, and Jetlab then
    // clears all faults.
    expect(left?.filter((id) => !healed.has(id) && file?.expect.verdict === 'pass')).toEqual([]);
  });

  test('names its JSON Schema in the first line, for editors', () => {
    expect(text).toMatch(/^# yaml-language-server: \$schema=\.\.\/schemas\/experiment\.schema\.json\n/);
  });
});

test('every experiment has a name, a stream and subjects of its own', () => {
  const files = catalogue.flatMap(({ text }) => parseExperiment(text).file ?? []);
  const namesOf = (of: (file: (typeof files)[number]) => string) => new Set(files.map(of)).size;

  expect(files.length).toBeGreaterThan(25);
  expect([namesOf((one) => one.name), namesOf((one) => one.stream.name)]).toEqual([files.length, files.length]);
  expect(namesOf((one) => one.stream.subjects.join(' '))).toBe(files.length);
});

function isLasting(kind: string): boolean {
  const endsByItself = ['cluster.rolling-restart', 'node.restart', 'leader.step-down'];
  return !endsByItself.includes(kind) && !kind.startsWith('storage.');
}
