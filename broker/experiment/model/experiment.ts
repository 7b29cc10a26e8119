import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { FileProblem } from '#basics/yaml/file-problem.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { InvariantResult, VerdictFigures, VerdictWord } from './experiment-verdict.ts';

/** Milliseconds since the start of the run. */
const inRun = z.number();
const sinceEpoch = z.number().describe('milliseconds since the epoch');
export const RunId = z.string().regex(/^[a-z0-9-]{1,40}$/);
/** A file's name without its folder: `leader-kill.yaml`. */
export const ExperimentFileName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,60}\.yaml$/, 'a name of small letters, digits and -, ending in .yaml');

export const StepStatus = z.object({
  /** The title of the step, such as "Inject: kill the leader of ORDERS". */
  title: z.string(),
  state: z.enum(['waiting', 'running', 'done', 'failed', 'skipped']),
  kind: z.enum(['wait', 'pause', 'inject', 'misbehave', 'change', 'heal', 'assert', 'finish']),
  startedAt: inRun.nullable(),
  tookMs: z.number().nullable(),
  /** What Jetlab observed in this step, such as "n3 leads" or "n1 is 5,214 behind". */
  evidence: z.string(),
});
export type StepStatus = z.infer<typeof StepStatus>;

/** The result of an invariant while the experiment runs. Its state is `open` until it is decided. */
export const LiveResult = InvariantResult.extend({ state: z.enum([...InvariantResult.shape.state.options, 'open']) });
export type LiveResult = z.infer<typeof LiveResult>;

/**
 * A period on the run's timeline in which a fault was active or there was no leader. `until` is null while the period
 * lasts.
 */
export const Band = z.object({
  kind: z.enum(['fault', 'no-leader']),
  title: z.string(),
  from: inRun,
  until: inRun.nullable(),
  proof: z.enum(['pending', 'proved', 'unproved']).nullable(),
});
export type Band = z.infer<typeof Band>;

const MarkNow = z.object({
  kind: z.enum(['elected', 'quorum-lost', 'client', 'max-deliveries', 'slept']),
  title: z.string(),
  at: inRun,
  /** The Raft group that the mark is about, such as `stream/ORDERS`. */
  group: z.string().nullable(),
  /** The new leader after an election. */
  leader: z.string().nullable(),
});
type MarkNow = z.infer<typeof MarkNow>;

/**
 * An event on the run's timeline, such as an election. In reports that Jetlab 0.1.0 wrote, marks have no `group` and
 * `leader` fields, so these are parsed from the title.
 */
export const Mark = z.union([MarkNow, MarkNow.omit({ group: true, leader: true }).transform(withFactsOfTitle)]);
export type Mark = z.infer<typeof Mark>;

function withFactsOfTitle(old: Omit<MarkNow, 'group' | 'leader'>): MarkNow {
  const [, stream, leader = null] = /^(\S+) (?:→ (n[1-9])$|→ unknown$|lost its quorum$)/.exec(old.title) ?? [];
  return { ...old, group: stream === undefined ? null : `stream/${stream}`, leader };
}

export const Sample = z.object({
  at: inRun,
  ackedPerSecond: z.number(),
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
});
export type Sample = z.infer<typeof Sample>;

/** Explains the longest time for which a publisher got no ack, by splitting that time into its causes. */
export const GapStory = z.object({
  publisher: z.string(),
  from: inRun,
  lengthMs: z.number(),
  /** The causes that make up the time without acks, in order. Their durations add up to that time. */
  parts: z.array(
    z.object({ what: z.enum(['before', 'fault', 'waiting', 'client', 'unknown']), title: z.string(), ms: z.number() }),
  ),
  text: z.string(),
});
export type GapStory = z.infer<typeof GapStory>;

export const LiveFigures = VerdictFigures.extend({ waiting: z.number().int() });
export type LiveFigures = z.infer<typeof LiveFigures>;

/** The state of one run of an experiment, while it runs and after it has ended. */
export const ExperimentRun = z.object({
  runId: RunId,
  /** Number of the run in this workspace. */
  number: z.number().int(),
  name: z.string(),
  hypothesis: z.string(),
  explanation: z.string(),
  seed: z.number().int(),
  expected: VerdictWord,
  stream: z.object({ name: z.string(), replicas: z.number().int(), storage: z.string() }),
  startedAt: sinceEpoch,
  /**
   * The phase of the run. In `healing`, Jetlab clears the faults and waits for the replicas. In `reading`, it reads the
   * stream back.
   */
  at: z.enum(['preparing', 'running', 'healing', 'reading', 'ended']),
  lengthMs: z.number(),
  steps: z.array(StepStatus),
  figures: LiveFigures,
  /** One sample every 250 ms for the whole run, oldest first. */
  samples: z.array(Sample),
  bands: z.array(Band),
  marks: z.array(Mark),
  /** One result for each invariant. Reports and `--json` use this field name. */
  findings: z.array(LiveResult),
  /** `null` until Jetlab has read and checked everything, and after a cancelled run. */
  verdict: z.object({ word: VerdictWord, because: z.string() }).nullable(),
  cannotSay: z.array(z.string()),
  why: GapStory.nullable(),
  /** The paths of the JSON and HTML reports; `null` until they are written. */
  report: z.object({ json: z.string(), html: z.string() }).nullable(),
  /** Why the run failed. */
  failure: ErrorValue.nullable(),
});
export type ExperimentRun = z.infer<typeof ExperimentRun>;

/** What an experiment's file says about the nodes that its faults will hit. */
export const FaultAims = z.object({
  /** The node of the first fault that is aimed at one, if the file gives its name. */
  node: NodeName.nullable(),
  /** Set if a fault is aimed at a client link. `node` is `null` unless the file gives its name. */
  clientLink: z.object({ node: NodeName.nullable() }).nullable(),
});
export type FaultAims = z.infer<typeof FaultAims>;

/** What is known about an experiment that can start. `warnings` are probable mistakes in its file. */
export const StartCheck = z.object({ aims: FaultAims, warnings: z.array(z.string()) });
export type StartCheck = z.infer<typeof StartCheck>;

export const ExperimentStatus = z.discriminatedUnion('at', [
  z.object({ at: z.literal('idle') }),
  z.object({ at: z.literal('run'), run: ExperimentRun }),
]);
export type ExperimentStatus = z.infer<typeof ExperimentStatus>;

/** The summary of an earlier run, as the list of runs shows it. */
export const RunSummary = ExperimentRun.pick({
  runId: true,
  number: true,
  name: true,
  seed: true,
  startedAt: true,
  lengthMs: true,
  stream: true,
  figures: true,
  verdict: true,
  expected: true,
}).extend({
  /** The titles of the run's faults. */
  faults: z.array(z.string()),
});
export type RunSummary = z.infer<typeof RunSummary>;

/** A requirement of an experiment that not every lab meets. */
export const LabNeed = z.enum(['regions', 'edge', 'passwords', 'tls']);
export type LabNeed = z.infer<typeof LabNeed>;

/** An entry in the list of experiments. Entries from the `catalogue` ship with Jetlab and are read-only. */
export const ExperimentEntry = z.object({
  file: ExperimentFileName,
  from: z.enum(['catalogue', 'workspace']),
  /** Set for a file that was opened in place. */
  path: z.string().optional(),
  /** The name of the experiment, or the file name if the file is not readable. */
  name: z.string(),
  hypothesis: z.string(),
  explanation: z.string(),
  expected: VerdictWord.nullable(),
  /** The part of the system that the experiment breaks. */
  topic: z.enum(['nodes', 'network', 'storage', 'clients', 'logins']),
  /** The requirements that the lab must meet. */
  needs: z.array(LabNeed),
  /** Whether the experiment's faults delete all stored data of a node. If so, the user must confirm a run. */
  destructive: z.boolean(),
  problems: z.array(FileProblem),
});
export type ExperimentEntry = z.infer<typeof ExperimentEntry>;
