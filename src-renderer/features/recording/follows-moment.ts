/**
 * Whether the screen at a path can show a past moment. `always`: yes, because it does not depend on the cluster.
 * `recorded`: yes, from recorded topics. `never`: no, because it reads the running cluster.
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
