/** Re-exports the number formatters of `broker/basics` under short names, for use in JSX. */
export { formatBytes as bytes, formatLimitBytes as limitBytes } from '#basics/text/bytes.ts';
export { formatCount as count, formatCountOf as counted, formatPercent as percent } from '#basics/text/count.ts';
