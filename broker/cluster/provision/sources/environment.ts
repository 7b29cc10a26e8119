import { JetlabError } from '#basics/errors/errors.ts';
import { labError } from '../../lab/model/errors.ts';
import { sha256Of } from '../program/file-digest.ts';
import { probeProgram } from '../program/probe-program.ts';
import type { ProgramSource } from '../source.ts';

/**
 * The nats-server binary that the user named in JETLAB_NATS_SERVER. If it does not work, Jetlab reports the error and
 * does not try other sources.
 */
export const environment: ProgramSource = {
  name: 'JETLAB_NATS_SERVER',
  async find({ env }) {
    const path = env['JETLAB_NATS_SERVER'];
    if (!path) return { absent: null };
    try {
      const version = await probeProgram(path);
      const sha256 = await sha256Of(path);
      return { found: { path, version, source: 'environment', sha256, verification: 'version only' } };
    } catch (error) {
      if (!(error instanceof JetlabError) || error.code !== 'server-program-missing') throw error;
      const { tried } = error.details as { tried: string[] };
      throw labError('server-program-missing', { tried: [`JETLAB_NATS_SERVER: ${tried.join()}`] }, { cause: error });
    }
  },
};
