import { useEffect, useState } from 'react';

const WINDOW_MS = 5_000;

interface Sample {
  at: number;
  value: number;
}

/** Returns a counter's increase per second over the last 5 s; `null` until there are two samples. */
export function useRate(value: number | undefined): number | null {
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  useEffect(() => {
    if (value === undefined) return undefined;
    const addSample = () => setSamples((old) => withSample(old, { at: Date.now(), value }));
    addSample();
    // Sample on a timer too: the host does not resend an unchanged counter, but its rate must still fall.
    const timer = setInterval(addSample, 1_000);
    return () => clearInterval(timer);
  }, [value]);
  return rateOf(samples);
}

/** Adds a sample and keeps only the samples of the last 5 s. Starts over if the counter has decreased. */
export function withSample(samples: readonly Sample[], next: Sample): Sample[] {
  const kept = samples.filter((sample) => next.at - sample.at <= WINDOW_MS && sample.value <= next.value);
  return [...kept, next];
}

export function rateOf(samples: readonly Sample[]): number | null {
  const [first] = samples;
  const last = samples.at(-1);
  if (!first || !last || last.at - first.at < 500) return null;
  return ((last.value - first.value) * 1_000) / (last.at - first.at);
}
