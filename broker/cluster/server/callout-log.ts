import { FATAL_START } from './log-line.ts';

const SERVICE_ERROR = /^(\[\d+\] .*?\[WRN\] Auth callout service returned an error:).*$/is;
const LINE_START = /^\[\d+\] \d{4}\//;

/**
 * Returns a filter for one server's log lines that removes the error text of an auth callout service. That text can
 * quote a client's password or token, and log files are sent with bug reports. If the text spans several lines, the
 * filter returns `null` for all but the first.
 */
export function calloutTextFilter(): (line: string) => string | null {
  let isInText = false;
  return (line) => {
    if (isInText && !LINE_START.test(line) && !FATAL_START.test(line)) return null;
    isInText = SERVICE_ERROR.test(line);
    return isInText ? line.replace(SERVICE_ERROR, '$1 (left out; see jetlab access callout)') : line;
  };
}
