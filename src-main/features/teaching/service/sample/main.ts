/** The entry point of a sample program's process. The first argument names the program. It exits with its parent. */
import { readSync } from 'node:fs';
import { SampleName } from '../../model/lesson/samples.ts';

const PROGRAMS: Record<SampleName, () => Promise<unknown>> = {
  'careful-publisher': () => import('../../../../../docs/examples/programs/careful-publisher.ts'),
  'ignores-refusals': () => import('../../../../../docs/examples/programs/ignores-refusals.ts'),
  'retry-without-id': () => import('../../../../../docs/examples/programs/retry-without-id.ts'),
  'careful-worker': () => import('../../../../../docs/examples/programs/careful-worker.ts'),
  'ack-before-work': () => import('../../../../../docs/examples/programs/ack-before-work.ts'),
  'works-twice': () => import('../../../../../docs/examples/programs/works-twice.ts'),
  'slow-worker': () => import('../../../../../docs/examples/programs/slow-worker.ts'),
  'holder-a': async () => (await import('./lease-holder.ts')).holdLease('holder-a', freeze),
  'holder-b': async () => (await import('./lease-holder.ts')).holdLease('holder-b'),
};

/**
 * Blocks the whole process, as a long garbage collection does, until the parent writes a byte. Windows has no SIGSTOP.
 */
function freeze(): void {
  readSync(0, Buffer.alloc(1));
}

process.on('disconnect', () => process.exit(0));
if (process.connected) await PROGRAMS[SampleName.parse(process.argv[2])]();
