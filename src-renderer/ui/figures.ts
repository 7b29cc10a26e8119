/** Re-exports the number formatters of `broker/domain` under short names, for use in JSX. */
export { formatBytes as bytes, formatLimitBytes as limitBytes } from '#domain/text/bytes.ts';
export { formatCount as count, formatCountOf as counted, formatPercent as percent } from '#domain/text/count.ts';
