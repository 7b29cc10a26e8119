import type { FirstStep } from '#features/settings/model/settings.ts';
import { useHost, useTopic, type HostClient } from '#renderer/host/index.ts';
import { isSlotFilled } from './slots.tsx';

const STEPS: readonly FirstStep[] = ['connect', 'draw', 'failover'];

/**
 * Returns the getting-started steps that the user has neither completed nor hidden. Empty until the host has sent the
 * settings.
 */
export function useFirstSteps(): FirstStep[] {
  const done = useTopic('settings.value', null)?.firstStepsDone ?? STEPS;
  return STEPS.filter((step) => !done.includes(step) && (step !== 'draw' || isSlotFilled('steps.draw')));
}

/** Stops offering these steps, by default all of them. */
export function finishFirstSteps(host: HostClient, steps = STEPS): void {
  const done = host.peek('settings.value', null)?.firstStepsDone ?? STEPS;
  if (steps.every((step) => done.includes(step))) return;
  // Ignore a failure: if the host cannot save this, the step is just offered again.
  host.call('settings.update', { firstStepsDone: [...new Set([...done, ...steps])] }).catch(() => undefined);
}

/**
 * Returns the programming language chosen for sample code, and a setter for it. The choice is saved in the workspace's
 * settings.
 */
export function useSampleLanguage(): [string, (language: string) => void] {
  const host = useHost();
  const language = useTopic('settings.value', null)?.sampleLanguage ?? 'TypeScript';
  return [language, (sampleLanguage) => void host.call('settings.update', { sampleLanguage }).catch(() => undefined)];
}
