import { KEPT_BYTES, type Call, type CallDetail } from '#broker/observe/call/model/call.ts';
import { contextMenu, defineAction, menuEntry, showTrace } from '#renderer/actions/index.ts';
import { subjectGroup } from '#renderer/features/message/index.ts';
import { publishDrawer } from '#renderer/features/message/publish/index.ts';
import { callsPath } from '#renderer/state/paths.ts';
import { navigate } from '#renderer/state/route.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { hasTrace, headersOf, partsOf, replyOf } from './call-view.ts';

/** Returns what opens a publish or request in the Publish drawer; `null` if the log lacks a part of it. */
export function sendAgainOf({ call, frames }: CallDetail): (() => void) | null {
  const { first } = partsOf(frames);
  if (typeof first?.payload !== 'string' || first.size > KEPT_BYTES) return null;
  const headers = headersOf(first).pairs.filter(([, value]) => !/^\*+$/.test(value));
  const how = call.operation === 'request' ? 'request' : replyOf(first) === null ? 'core' : 'jetstream';
  return () => publishDrawer.open({ subject: call.subject, headers, payload: first.payload ?? '' }, how);
}

const shows = { kind: 'plain', reads: true } as const;

const onlyProgram = defineAction<Call>({
  ...shows,
  id: 'call.ofProgram',
  icon: 'filter',
  title: ({ program }) => `Calls of ${program}`,
  run: ({ program }) => navigate(callsPath(program)),
});

const sendAgain = defineAction<Call>({
  ...shows,
  id: 'call.sendAgain',
  icon: 'send',
  title: () => 'Send again',
  async run({ id }, { host }) {
    const open = sendAgainOf(await host.call('calls.detail', { id }));
    if (open) open();
    else toast({ tone: 'late', title: 'The log lacks a part of this message' });
  },
});

export const callContextMenu = (call: Call) =>
  contextMenu('Actions of the call', (tools) => [
    {
      entries: [
        ...(hasTrace(call) ? [menuEntry(showTrace, { call: call.id }, tools)] : []),
        ...(['publish', 'request'].includes(call.operation) ? [menuEntry(sendAgain, call, tools)] : []),
        menuEntry(onlyProgram, call, tools),
      ],
    },
    ...(/^[^$_]/.test(call.subject) ? [subjectGroup(call.subject, tools)] : []),
  ]);
