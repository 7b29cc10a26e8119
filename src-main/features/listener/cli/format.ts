import { formatCountOf } from '#basics/text/count.ts';
import { PROTOCOL_NAMES } from '#broker/cluster/link/model/listeners.ts';
import type { Style } from '#cli/format/style.ts';
import {
  describeListener,
  isOpen,
  LISTENER_TITLES,
  ListenerName,
  urlListsOf,
  type ListenerProblems,
  type ListenerState,
} from '../model/state.ts';

/** Formats the state of all listeners, followed by the refused connections. */
export function listenersLines(state: ListenerState, problems: ListenerProblems, style: Style): string[] {
  const refusals = state.refusals.map(
    ({ protocol, from, count, reason }) =>
      `  ${formatCountOf(count, 'connection')} from ${from} to the ${PROTOCOL_NAMES[protocol]} port: ${reason}`,
  );
  return [
    ...ListenerName.options.flatMap((name) => listenerLines(state, name, problems[name], style)),
    ...(refusals.length === 0 ? [] : ['', style.late('Refused'), ...refusals]),
  ];
}

/** Formats one listener: its setting, its addresses, and the command that prints sample code for it. */
export function listenerLines(
  state: ListenerState,
  name: ListenerName,
  problems: readonly string[],
  style: Style,
): string[] {
  const warnings = problems.map((problem) => style.late(`  ${problem}`));
  if (name === 'network' && state.lacksAddress) return ['Network: switched on, but not open', ...warnings];
  const title = `${LISTENER_TITLES[name]}: ${describeListener(state, name)}`;
  if (!isOpen(state, name)) return [title];
  return [
    name === 'network' ? style.late(`${title}, with a login and without encryption`) : title,
    ...urlListsOf(state, name).map((urls) => `  ${urls.join(',')}`),
    ...warnings,
    style.faint(`  Login and sample: jetlab connect --via ${name}`),
  ];
}
