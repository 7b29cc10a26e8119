/** Reads a whole number of a nats-server.conf, where `1k` is 1,000 and `1kb` is 1,024; `undefined` for anything else. */
export function confNumber(value: unknown): number | undefined {
  const written = typeof value === 'object' ? '' : String(value).toLowerCase();
  const [, digits, letter = ' ', binary] = /^(-?\d+)(?:%|([kmg])(b|ib?)?)?$/.exec(written) ?? [];
  return digits === undefined ? undefined : Number(digits) * (binary ? 1_024 : 1_000) ** ' kmg'.indexOf(letter);
}
