import type { BootStep, BootStepId, ServerProgram } from '#broker/cluster/lab/model/lab.ts';

const ORDER: readonly BootStepId[] = ['server-program', 'processes', 'routes', 'meta-leader', 'jetstream'];

/** Returns the five steps of a lab start, in their initial state. */
export function freshSteps(): BootStep[] {
  return ORDER.map((id) => ({
    id,
    state: 'waiting',
    evidence: '',
    node: null,
    startedAt: null,
    tookMs: null,
    progress: null,
  }));
}

export function withStep(steps: readonly BootStep[], changed: BootStep): BootStep[] {
  return steps.map((step) => (step.id === changed.id ? changed : step));
}

/** Marks the current step as failed. The later steps keep waiting. */
export function withFailure(steps: readonly BootStep[], evidence: string, now: number): BootStep[] {
  if (steps.some((step) => step.state === 'failed')) return [...steps];
  const failed = steps.find((step) => step.state === 'running') ?? steps.find((step) => step.state === 'waiting');
  return steps.map((step) => {
    if (step !== failed) return step;
    return { ...step, state: 'failed', evidence, tookMs: step.startedAt === null ? null : now - step.startedAt };
  });
}

/**
 * Sets the finished boot step `jetstream` back to `running` while Jetlab waits for a response from the JetStream API.
 * Returns any other step unchanged.
 */
export function beforeAnswer(step: BootStep): BootStep {
  if (step.id !== 'jetstream' || step.state !== 'done') return step;
  return { ...step, state: 'running', evidence: `${step.evidence}. Asking the JetStream API.`, tookMs: null };
}

/** Completes the last boot step, and records whether the JetStream API responded. */
export function afterAnswer(steps: readonly BootStep[], isAnswered: boolean, now: number): BootStep[] {
  return steps.map((step) => {
    if (step.id !== 'jetstream') return step;
    const nodes = step.evidence.split('. ')[0] ?? '';
    const evidence = isAnswered
      ? `${nodes}, the JetStream API answers`
      : `${nodes}, the JetStream API does not answer yet`;
    return { ...step, state: 'done', evidence, tookMs: step.startedAt === null ? null : now - step.startedAt };
  });
}

/**
 * Describes the nats-server binary for the boot step that finds it: "nats-server 2.15.1, from the cache; signature of
 * the package archive".
 */
export function programEvidence(program: ServerProgram): string {
  return `nats-server ${program.version}, ${SOURCE_LABELS[program.source]}; ${program.verification}`;
}

const SOURCE_LABELS: Record<ServerProgram['source'], string> = {
  bundled: 'bundled with Jetlab',
  environment: 'named by JETLAB_NATS_SERVER',
  cache: 'from the cache',
  path: 'found on PATH',
  fetched: 'fetched now',
};
