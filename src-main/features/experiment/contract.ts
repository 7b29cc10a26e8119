import { z } from 'zod';
import { FileProblem } from '#basics/yaml/file-problem.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import {
  ExperimentEntry,
  ExperimentFileName,
  ExperimentRun,
  ExperimentStatus,
  RunId,
  RunSummary,
  StartCheck,
} from '#broker/experiment/model/experiment.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { EXPERIMENT_FILE } from './model/file-limit.ts';

const oneFile = z.object({ file: ExperimentFileName, from: z.enum(['catalogue', 'workspace']) });
const text = z.string().max(EXPERIMENT_FILE.maxBytes);

export const experiment = {
  'experiment.status': topic({ past: 'recorded', params: z.null(), value: ExperimentStatus }),
  /** The experiments that have been run in this workspace, newest first. */
  'experiment.runs': topic({ past: 'live', params: z.null(), value: z.array(RunSummary) }),
  'experiment.files': topic({ past: 'live', params: z.null(), value: z.array(ExperimentEntry) }),
  'experiment.read': command({ effect: 'local', input: oneFile, output: z.object({ text: z.string() }) }),
  /** Saves an experiment file in the workspace, even if its text has errors, and returns those errors. */
  'experiment.save': command({
    effect: 'local',
    input: z.object({ file: ExperimentFileName, text }),
    output: z.array(FileProblem),
  }),
  /** Opens a file in place: from now on the experiment of this name is read from it, and saved to it. */
  'experiment.open': command({
    effect: 'local',
    input: z.object({ path: z.string().regex(/\.ya?ml$/i) }),
    output: z.object({ file: ExperimentFileName }),
  }),
  'experiment.remove': command({ effect: 'local', input: z.object({ file: ExperimentFileName }), output: z.null() }),
  /** Checks the text of an experiment file, and returns its errors in the order of the text; empty if it is valid. */
  'experiment.check': command({ effect: 'local', input: z.object({ text }), output: z.array(FileProblem) }),
  /** Returns the probable mistakes of an experiment that can run, such as text that YAML takes for a comment. */
  'experiment.warnings': command({ effect: 'local', input: z.object({ text }), output: z.array(FileProblem) }),
  /**
   * Starts an experiment, and returns as soon as it has begun; `experiment.status` reports its progress. If the
   * experiment deletes data, `confirm` must be its name.
   */
  'experiment.start': command({
    effect: 'write',
    input: z.object({
      text,
      seed: z.number().int().min(0).max(0xffff_ffff).optional(),
      confirm: z.string().optional(),
      peers: z.array(NodeName).optional().describe('With leader, the preferred nodes for the other replicas'),
      leader: NodeName.optional().describe(
        'the node that should lead its stream and consumers, if they have a replica there',
      ),
    }),
    output: z.object({ runId: RunId }),
  }),
  /** Refuses as `experiment.start` would, but starts nothing. For a caller that changes the lab before the start. */
  'experiment.checkStart': command({
    effect: 'local',
    input: z.object({ text, confirm: z.string().optional() }),
    output: StartCheck,
  }),
  /** Ends the run early: the host clears the faults, reads the stream and gives a verdict. */
  'experiment.stop': command({ effect: 'write', input: z.null(), output: z.null() }),
  /** The report of a run as text: JSON with the complete history, or an HTML page. */
  'experiment.report': command({
    effect: 'local',
    input: z.object({ runId: RunId, as: z.enum(['json', 'html']) }),
    output: z.object({ text: z.string() }),
  }),
  /** Returns all data of one run in this workspace. */
  'experiment.run': command({ effect: 'local', input: z.object({ runId: RunId }), output: ExperimentRun }),
};
