/**
 * For an event that never happened in `trials` trials, returns the n in the claim "this happens less than once in n
 * trials". By the statistical rule of three, n is a third of `trials` at 95 % confidence. It is rounded down to two
 * significant digits. Returns `null` below 30 trials, where the rule is too inexact.
 */
export function oneIn(trials: number): number | null {
  if (trials < 30) return null;
  const third = Math.floor(trials / 3);
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(third)) - 1);
  return Math.floor(third / unit) * unit;
}
