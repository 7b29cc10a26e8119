import { commandError } from '#basics/errors/command-errors.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { WRITING_COMMANDS } from '#features/contract-names.ts';

/**
 * The writing commands that may run while a resize moves the streams. An entry is a full command name, or the part
 * before the dot, which allows the whole group. All other writing commands are refused, including any added later.
 */
const ALLOWED = new Set([
  // These commands either control the lab, or write only through the client links, which are blocked during a move.
  'access',
  'alert',
  'assistant',
  'case',
  'connection',
  'experiment',
  'fault',
  'isolation',
  'lab',
  'labState',
  'lecture',
  'lesson',
  'limits',
  'listener',
  'load',
  'member',
  'mock',
  'node',
  'partition',
  'play',
  'program',
  'raft',
  'rehearsal',
  'rules',
  'sample',
  'template',
  'trial',
  // These commands only stop work that is already running.
  'copy.cancel',
  'design.stopSimulation',
  'playground.close',
  'publish.stop',
  'stream.cancelMove',
]);

const REFUSED = new Set<string>(
  WRITING_COMMANDS.filter((name) => !ALLOWED.has(name) && !ALLOWED.has(name.slice(0, name.indexOf('.')))),
);

/** The commands that can restart servers. */
const RESTARTING = new Set([
  'access.write',
  'case.save',
  'lab.resize',
  'lab.setPersistence',
  'lab.useVersion',
  'lab.writeOwnConfig',
  'labState.make',
  'labState.restore',
  'labState.save',
  'limits.write',
  'listener.write',
]);

/**
 * Refuses a command whose effect would be lost because the streams are being moved. The client links are blocked during
 * a move, but that does not stop these commands, because Jetlab's own connections bypass the links. Also refuses a
 * second restart, which would begin before the first has restored the streams in memory.
 *
 * @throws JetlabError `not-allowed`
 */
export function requireNoMove(lab: LabService, name: string): void {
  if (!(lab.clientBlock.isOn && REFUSED.has(name)) && !(lab.memory.isRestarting && RESTARTING.has(name))) return;
  throw commandError('not-allowed', {
    reason: 'Jetlab is moving the streams of the lab to restarted servers',
    wayOut: 'Nothing was changed. Try again when the lab is ready.',
  });
}
