import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'experiment-invalid': (d: { name: string; problems: { line: number; column: number; text: string }[] }) => ({
    message: `Jetlab cannot run ${d.name}: ${d.problems.map((problem) => `line ${problem.line}, column ${problem.column}: ${problem.text}`).join('; ')}.`,
    help: 'Correct these lines and try again. Nothing was started.',
  }),
  'experiment-running': (d: { name: string }) => ({
    message: `The experiment “${d.name}” is already running.`,
    help: 'Wait until it ends, or stop it. Jetlab then gives a verdict on the results so far.',
  }),
  'experiment-not-running': (_: Record<never, never>) => ({
    message: 'No experiment is running.',
    help: 'Start one first.',
  }),
  'experiment-needs-whole': (d: { reason: string }) => ({
    message: `The experiment cannot start: ${d.reason}.`,
    help: 'Start all nodes and clear all faults. Then start the experiment again.',
  }),
  'experiment-too-wide': (d: { replicas: number; nodes: number }) => ({
    message: `The experiment needs ${d.replicas} replicas, but the lab has ${d.nodes} nodes.`,
    help: `Each replica needs its own node. Give the lab more nodes (jetlab resize 5), or set num_replicas to ${d.nodes}.`,
  }),
  'experiment-needs-lab': (d: { lab: string; what: string }) => ({
    message: `The experiment needs a lab with ${d.what}.`,
    help: `Change the lab under Settings > Local cluster, or with \`jetlab resize ${d.lab}\`. Its streams move with it.`,
  }),
  'experiment-needs-logins': (d: { needs: 'passwords' | 'tls' }) => ({
    message:
      d.needs === 'tls'
        ? 'The experiment needs a lab that encrypts connections.'
        : 'The experiment changes a password, and the users of this lab have credentials files.',
    help: `Change the lab under Connect > Logins, or with \`jetlab access mode users${d.needs === 'tls' ? ' --encryption tls' : ''}\`.`,
  }),
  'report-unreadable': (d: { name: string; reason: string }) => ({
    message: `Jetlab cannot verify ${d.name}: ${d.reason}.`,
    help: 'Choose the JSON report of a run, and do not edit it.',
  }),
};

/** Creates an error about experiments. */
export const experimentError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    experiment: typeof catalogue;
  }
}
