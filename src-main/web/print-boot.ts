import type { BootStep, LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { Host } from '#features/contracts.ts';

const TITLES: Record<BootStep['id'], string> = {
  'server-program': 'Server program',
  processes: 'Processes',
  routes: 'Routes',
  'meta-leader': 'Meta leader',
  jetstream: 'JetStream',
};

/**
 * Prints the progress of the lab's start: each finished step, or the error. Returns a function that stops the printing.
 */
export function printBoot(host: Host, print: (line: string) => void): () => void {
  let reported = new Set<string>();
  let run: number | null = null;
  return host.watch('lab.snapshot', null, (lab) => {
    if (lab.startedAt !== run) reported = new Set();
    run = lab.startedAt;
    for (const line of linesOf(lab)) {
      if (!reported.has(line)) print(line);
      reported.add(line);
    }
  });
}

function linesOf(lab: LabSnapshot): string[] {
  const steps = lab.boot.flatMap((step) => {
    if (step.state === 'done')
      return [`  ${TITLES[step.id]}: ${step.evidence} (${((step.tookMs ?? 0) / 1_000).toFixed(1)} s)`];
    // Print an unfinished step only if it is the download of the nats-server binary, which takes long.
    return step.state === 'running' && step.id === 'server-program' && step.evidence !== ''
      ? [`  ${step.evidence}`]
      : [];
  });
  const notices = lab.notices.map((notice) => `  ${notice.text}`);
  const failure = lab.phase === 'failed' && lab.failure ? [`${lab.failure.message}\n${lab.failure.help}`] : [];
  return [...steps, ...notices, ...failure];
}
