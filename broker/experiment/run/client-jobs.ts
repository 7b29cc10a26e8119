import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { ConsumerJob, PublisherJob } from '../client/protocol.ts';
import type { ExperimentFile } from '../model/experiment-file.ts';
import type { Schedule } from '../schedule/schedule.ts';

/**
 * Returns the instructions for each publisher client and each consumer client. Fills in the settings that the
 * experiment's file does not specify.
 *
 * @param nodeOf finds the node that has a role, such as leader; `null` if no node has it now
 * @param loginOf returns the login for one of the experiment's users, or for a client that has no user
 */
export function jobsOf(
  file: ExperimentFile,
  schedule: Schedule,
  nodeOf: (aim: NodeAim) => NodeName | null,
  loginOf: (user: string | undefined) => Login,
): { publishers: PublisherJob[]; consumers: ConsumerJob[] } {
  const subjects = subjectsOf(file);
  return {
    publishers: file.publishers.map(({ node, user, subjects: texts, publishGap: _, ...own }, index) => ({
      ...own,
      index,
      login: loginOf(user),
      seed: schedule.publisherSeeds[index] ?? 0,
      node: node === undefined ? null : nodeOf(node),
      subjectTexts: texts,
      subjects: texts.map((text) => subjects.indexOf(text)),
    })),
    consumers: file.consumers.map(({ node, user, ...own }, index) => ({
      ...own,
      index,
      login: loginOf(user),
      node: node === undefined ? null : nodeOf(node),
    })),
  };
}

/** Every subject that the run publishes to, once. The history stores indexes into this list. */
export function subjectsOf(file: ExperimentFile): string[] {
  return [...new Set(file.publishers.flatMap((publisher) => publisher.subjects))];
}
