/** The JSON response of a monitoring endpoint, such as `/varz`, before any validation. */
export type Report = Readonly<Record<string, unknown>>;

export function isReport(value: unknown): value is Report {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Reads a field of a report by its path, such as `state.messages`. */
export function fieldOf(report: unknown, path: string): unknown {
  return path.split('.').reduce((part, name) => (isReport(part) ? part[name] : undefined), report);
}

/** Reads a number from a report. A missing one is 0, because servers leave out zeros. */
export function numberOf(report: unknown, path: string): number {
  const value = fieldOf(report, path);
  return typeof value === 'number' || typeof value === 'boolean' ? Number(value) : 0;
}

export function textOf(report: unknown, path: string): string {
  const value = fieldOf(report, path);
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}

export function listOf(report: unknown, path: string): Report[] {
  const value = fieldOf(report, path);
  return Array.isArray(value) ? value.filter(isReport) : [];
}
