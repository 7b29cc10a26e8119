/**
 * Returns how the screen at this path behaves when the user selects a past moment. `always`: it works as usual, because
 * it does not depend on the cluster. `recorded`: it shows recorded data. `never`: it cannot be shown, because it reads
 * from the running cluster.
 */
export function followsMoment(parts: readonly string[]): 'always' | 'recorded' | 'never' {
  const [screen = 'cluster', , tab] = parts;
  switch (screen) {
    case 'designer':
    case 'settings':
    case 'lab':
      return 'always';
    case 'cluster':
    case 'consumers':
    case 'monitor':
      return 'recorded';
    case 'streams':
      return tab === undefined || (tab === 'consumers' && parts.length === 3) ? 'recorded' : 'never';
    default:
      return 'never';
  }
}
