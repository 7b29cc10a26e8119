import { z } from 'zod';
import { commandError } from '#basics/errors/command-errors.ts';
import { nodesStoppedBy } from '#broker/experiment/model/stopped-nodes.ts';
import type { Lab } from '#cli/lab.ts';
import { shortened } from '../../model/answer.ts';
import type { Call } from '../call.ts';
import { lossOfMemory } from '../losses.ts';
import { callOther, valueOfOther } from '../other-features.ts';
import { badInput, tool } from '../tool.ts';

const RUN_MS = 3_600_000;

/** The fields of an experiment's run that this tool needs. The feature `experiment` defines the full type. */
interface Run {
  runId: string;
  at: string;
  hypothesis: string;
  expected: string;
  steps: { title: string; state: string; evidence: string }[];
  figures: object;
  findings: { title: string; state: string; text: string }[];
  verdict: { word: string; because: string } | null;
  cannotSay: string[];
  why: { text: string } | null;
  report: { html: string } | null;
  failure: { message: string; help: string } | null;
}

export const runExperiment = tool({
  name: 'run_experiment',
  title: 'Run an experiment',
  description:
    'Runs publishers and consumers of Jetlab through planned faults on a stream of their own, then checks every message: lost, stored twice, out of order. Answers what NATS guarantees with a configuration. Takes 20 s to some minutes. list has the experiments. To write your own, get the YAML of a similar one with only_text, and change it.',
  input: z.strictObject({
    name: z.string().optional().describe('from list'),
    text: z.string().optional().describe('or your own, as YAML; asks the user'),
    only_text: z.boolean().default(false).describe('return the YAML of name, and run nothing'),
  }),
  does: 'changes',
  needs: 'experiment',
  async run({ name, text: own, only_text: isOnlyText }, call) {
    if ((name === undefined) === (own === undefined)) throw badInput('run_experiment', 'give "name" or "text"');
    const lab = await call.lab();
    const text = own ?? (await textOf(lab, name ?? ''));
    if (isOnlyText) return { text };
    const issues = await problemsOf(lab, 'experiment.check', text);
    if (issues.length > 0) throw commandError('bad-input', { name: 'run_experiment', issues });
    const warnings = await problemsOf(lab, 'experiment.warnings', text);
    const act = own === undefined ? `run the experiment ${name}` : 'run an experiment that it has written';
    const deletes = 'It deletes or damages stored data of a node, also that of your streams.';
    const memory = await lossByRestarts(text, call);
    if (own !== undefined) {
      const effect = `It publishes at its own rates. Its faults can be any, also those that damage the disks of the lab.\n\n${shortened(own, 4_000)}`;
      call.agree({ kind: 'flood', act, effect: [memory, effect].join(' ').trim() });
    }
    // The user is asked only once per call, so the one question must name everything that can be lost.
    const damages = /\bstorage\.(?:wipe|damage|roll-back)\b/.test(text);
    if (memory !== null) call.agree({ kind: 'delete', act, effect: damages ? `${deletes} ${memory}` : memory });
    const { runId } = await call.confirmed({ kind: 'delete', act, effect: deletes }, (confirm) =>
      callOther<{ runId: string }>(lab, 'experiment.start', { text, confirm }),
    );
    const hasEnded = ({ run }: { run?: Run }) => {
      if (run?.runId !== runId) return false;
      const done = run.steps.filter(({ state }) => state !== 'waiting' && state !== 'running').length;
      call.progress(run.steps[done]?.title ?? 'Checking every message', { done, total: run.steps.length + 1 });
      return run.at === 'ended';
    };
    const { run } = await valueOfOther<{ run: Run }>(lab, 'experiment.status', hasEnded, RUN_MS).catch(
      async (error: unknown) => {
        await callOther(lab, 'experiment.stop', null).catch(() => undefined);
        throw error;
      },
    );
    const { verdict, hypothesis, expected, figures, findings, steps, why, cannotSay, report, failure } = run;
    return {
      ...(warnings.length > 0 && { warnings }),
      hypothesis,
      verdict: verdict?.word ?? null,
      because: verdict?.because ?? failure?.message,
      expected,
      figures,
      checksThatHold: findings.filter(({ state }) => state === 'holds').length,
      violatedOrUnknown: findings.flatMap(({ title, state, text: what }) =>
        state === 'violated' || state === 'unknown' ? `${state}: ${title}. ${what}` : [],
      ),
      steps: steps.map(({ title, state, evidence }) => `${title}: ${evidence || state}`),
      longestGap: why?.text,
      cannotSay,
      report: report?.html,
    };
  },
});

async function problemsOf(lab: Lab, command: string, text: string): Promise<string[]> {
  const problems = await callOther<{ line: number; text: string }[]>(lab, command, { text });
  return problems.map((problem) => `line ${problem.line}: ${problem.text}`);
}

/** Returns a warning if the experiment restarts nodes and memory streams would lose their messages. */
async function lossByRestarts(text: string, call: Call): Promise<string | null> {
  const stops = nodesStoppedBy(text);
  return stops && lossOfMemory(call, stops === 'all' ? 'all' : 'any-one');
}

async function textOf(lab: Lab, name: string): Promise<string> {
  const entries = await valueOfOther<{ file: string; from: string }[]>(lab, 'experiment.files');
  // Take the last match, so that the user's copy of a built-in experiment wins over the original, which is listed
  // first.
  const entry = entries.findLast(({ file }) => file === name || file === `${name}.yaml`);
  if (entry === undefined) throw badInput('run_experiment', `there is no experiment ${name}; list has them`);
  return (await callOther<{ text: string }>(lab, 'experiment.read', { file: entry.file, from: entry.from })).text;
}
