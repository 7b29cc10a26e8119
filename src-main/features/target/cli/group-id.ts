/**
 * Converts a group's name on the command line (`meta`, `ORDERS`, `ORDERS/billing`) to its id (`meta`, `stream/ORDERS`,
 * `consumer/ORDERS/billing`).
 */
export function groupId(typed: string): string {
  if (typed === 'meta') return 'meta';
  return typed.includes('/') ? `consumer/${typed}` : `stream/${typed}`;
}
