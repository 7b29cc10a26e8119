import { commandError } from '#domain/command-errors.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { WRITING_COMMANDS } from '#features/contract-names.ts';

/** The parts of the contract whose commands change streams, their messages or their consumers. */
const CHANGING_PARTS = new Set([
  'applied',
  'consumer',
  'copy',
  'deadLetters',
  'design',
  'kv',
  'message',
  'object',
  'playground',
  'project',
  'publish',
  'rename',
  'request',
  'schedule',
  'snapshot',
  'stream',
  'trace',
  'transfer',
]);
/** Commands of these parts that only end running work. */
const ENDING = new Set([
  'copy.cancel',
  'design.stopSimulation',
  'playground.close',
  'publish.stop',
  'stream.cancelMove',
]);

const CHANGING_STREAMS = new Set<string>(
  WRITING_COMMANDS.filter((name) => CHANGING_PARTS.has(name.slice(0, name.indexOf('.'))) && !ENDING.has(name)),
);

/**
 * Refuses a command whose effect would be lost because the streams are being moved. The block on clients does not stop
 * such commands, because Jetlab's own connections bypass the links.
 *
 * @throws JetlabError `not-allowed`
 */
export function requireNoMove(lab: LabService, name: string): void {
  if (!lab.clientBlock.isOn || !CHANGING_STREAMS.has(name)) return;
  throw commandError('not-allowed', {
    reason: 'Jetlab is moving the streams of the lab to new servers',
    wayOut: 'Nothing was changed. Try again when the lab is ready.',
  });
}
