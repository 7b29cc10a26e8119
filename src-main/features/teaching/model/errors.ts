import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'lesson-invalid': (d: { name: string; problems: { line: number; column: number; text: string }[] }) => ({
    message: `Jetlab cannot run ${d.name}: ${d.problems.map((problem) => `line ${problem.line}, column ${problem.column}: ${problem.text}`).join('; ')}.`,
    help: 'Correct these lines and try again. Nothing was started.',
  }),
  'lesson-unknown': (d: { id: string }) => ({
    message: `There is no lesson ${d.id}.`,
    help: '`jetlab lesson list` shows all lessons.',
  }),
  'lesson-exists': (d: { id: string }) => ({
    message: `A lesson with the id ${d.id} already exists.`,
    help: 'Change the id in the file, or replace the existing lesson. You cannot replace the lessons that come with Jetlab.',
  }),
  'lesson-open': (d: { title: string }) => ({
    message: `The lesson “${d.title}” is open.`,
    help: 'Leave the lesson first. Jetlab then restores the lab, and you can continue the lesson later.',
  }),
  'lesson-not-open': (_: Record<never, never>) => ({
    message: 'No lesson is open.',
    help: 'Start one on the Learn screen, or with `jetlab lesson run`.',
  }),
  'lesson-needs-whole': (d: { reason: string; what?: 'lesson' | 'lecture' }) => ({
    message: `The ${d.what ?? 'lesson'} cannot start: ${d.reason}.`,
    help: `It needs all nodes running, no fault and no load. Correct this, then start the ${d.what ?? 'lesson'} again.`,
  }),
  'lesson-needs-lab': (d: { lab: string; what: string; kind?: 'lesson' | 'lecture' }) => ({
    message: `The ${d.kind ?? 'lesson'} needs a lab with ${d.what}.`,
    help: `Change the lab under Settings > Local cluster, or with \`jetlab resize ${d.lab}\`. Its streams move with it.`,
  }),
  'lesson-needs-size': (d: { nodes: number }) => ({
    message: `The lesson adds a node to a smaller lab, but this one has ${d.nodes} nodes already.`,
    help: 'Choose three nodes under Settings > Local cluster, or with `jetlab resize 3`. Your streams move with the lab.',
  }),
  'lesson-name-taken': (d: { what: string }) => ({
    message: `Jetlab needs ${d.what}.`,
    help: 'Delete it, or give it another name. Lessons and lectures change only what they have created themselves.',
  }),
  'lesson-step': (d: { step: string; reason: string }) => ({
    message: `Jetlab cannot do the step “${d.step}”: ${d.reason}.`,
    help: 'Do what the step says, or go back to an earlier step.',
  }),
  'lesson-action': (d: { action: string; reason: string; help?: string }) => ({
    message: `${d.action}: ${d.reason}.`,
    help: d.help ?? 'Repeat the step, or leave the lesson. Jetlab then restores the lab.',
  }),
  'lesson-needs-node': (d: { copies: string[]; isForEvacuation?: boolean }) =>
    d.isForEvacuation
      ? {
          message: `One node will be evacuated, but a stream of yours is pinned to each: ${d.copies.join(', ')}.`,
          help: 'Remove the placement of the streams of one node, and start again.',
        }
      : {
          message: `One node will be lost for good, but each has an only copy of yours: ${d.copies.join(', ')}.`,
          help: 'Give those of one node more replicas, or move them to another node (`jetlab node move --help`), and start again.',
        },
  'lecture-unknown': (d: { id: string }) => ({
    message: `There is no lecture ${d.id}.`,
    help: '`jetlab lecture list` shows all lectures.',
  }),
  'lecture-exists': (d: { id: string }) => ({
    message: `A lecture with the id ${d.id} already exists.`,
    help: 'Change the id in the file, or replace the existing lecture. You cannot replace the lectures that come with Jetlab.',
  }),
  'lecture-scene-unknown': (d: { scene: string }) => ({
    message: `The lecture has no scene ${d.scene}.`,
    help: 'Choose a scene from its list.',
  }),
  'lecture-state-unknown': (d: { name: string }) => ({
    message: `The scene begins with the lab state “${d.name}”, which is not here.`,
    help: 'Save a lab state with this name, or change the scene. A lecture file does not contain saved lab states.',
  }),
  'lecture-open': (d: { title: string }) => ({
    message: `The lecture “${d.title}” is open.`,
    help: 'End it first. Jetlab then restores the lab.',
  }),
  'lecture-not-open': (_: Record<never, never>) => ({
    message: 'No lecture is open.',
    help: 'Start one on the Learn screen.',
  }),
  'lecture-busy': (d: { reason: string }) => ({
    message: `The lecture cannot go on yet: ${d.reason.charAt(0).toLowerCase()}${d.reason.slice(1)}.`,
    help: 'Wait a moment, or go back: the scene then begins again.',
  }),
  'progress-unreadable': (d: { name: string }) => ({
    message: `${d.name} is no progress file of a learner.`,
    help: 'Learners save it with “Save my progress” in the menu of learners, or with `jetlab lesson progress`.',
  }),
  'class-address-unknown': (d: { address: string }) => ({
    message: `This computer has no address ${d.address} now.`,
    help: 'Choose another network. If it has just changed, open the list again.',
  }),
  'class-no-page': (_: Record<never, never>) => ({
    message: 'This host has no pages to share.',
    help: 'Build Jetlab first (`npm run build`), or use the desktop app.',
  }),
  'learner-unknown': (d: { id: string }) => ({
    message: `There is no learner ${d.id}.`,
    help: 'Choose a learner from the list, or add one.',
  }),
  'learner-last': (_: Record<never, never>) => ({
    message: 'You cannot remove the last learner.',
    help: 'Rename this learner, or add another one first.',
  }),
};

/** Creates an error about lessons, lectures and classes. */
export const teachingError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    teaching: typeof catalogue;
  }
}
