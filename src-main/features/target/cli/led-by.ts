/**
 * Returns the suffix ", led by n1" for a sentence such as "Created ORDERS". Empty for a single server, which reports no
 * leader.
 */
export function ledBy(leader: string | null): string {
  return leader === null ? '' : `, led by ${leader}`;
}
