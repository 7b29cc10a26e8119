import { shellWord } from '#basics/text/shell-word.ts';
import type { MessageDetail } from '#features/message/model/message.ts';
import type { DecodedPayload } from '#features/message/model/payload.ts';
import {
  contextMenu,
  copyAction,
  copyCommand,
  defineAction,
  menuEntry,
  showTrace,
  type ActionTools,
} from '#renderer/actions/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { copyText } from '#renderer/ui/copy-text.ts';
import { count } from '#renderer/ui/figures.ts';
import type { MenuGroup } from '#renderer/ui/Menu.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { tailSource } from './live/index.ts';
import { publishDrawer } from './publish/index.ts';

interface OnMessage {
  stream: string;
  seq: number;
  subject: string;
}

const MAX_AGAIN = 2_097_152;

export const publishAgain = defineAction<OnMessage>({
  id: 'message.publishAgain',
  icon: 'send',
  kind: 'plain',
  reads: true,
  title: () => 'Publish again',
  async run({ stream, seq }, { host }) {
    const { subject, headers } = await host.call('message.get', { stream, seq });
    const source = { at: 'message', stream, seq } as const;
    const whole = await host.call('payload.read', { source, packing: 'none', offset: 0, length: MAX_AGAIN });
    if (whole.size <= MAX_AGAIN) return publishDrawer.open({ subject, headers, payload: whole.base64 });
    toast({
      tone: 'late',
      title: 'This payload is too large to publish again',
      text: 'The limit is 2 MiB. Save the payload as a file instead.',
    });
  },
});

const copies = [
  defineAction<OnMessage>({
    id: 'message.copyJson',
    icon: 'copy',
    kind: 'plain',
    reads: true,
    title: () => 'Copy message as JSON',
    async run({ stream, seq }, { host }) {
      const message = await host.call('message.get', { stream, seq });
      const request = { form: 'auto', packing: 'none', indent: 0, type: null, maxChars: 1_000_000 } as const;
      const decoding = host.call('payload.decode', { source: { at: 'message', stream, seq }, ...request });
      const isCopied = await copyText(messageText(message, await decoding.catch(() => null)));
      announce(isCopied ? 'Copied the message' : 'The clipboard is not available.');
    },
  }),
  copyAction<OnMessage>('message.copySubject', 'subject', ({ subject }) => subject),
  copyAction<OnMessage>('message.copySequence', 'sequence', ({ seq }) => String(seq)),
  defineAction<OnMessage>({
    id: 'message.copyCli',
    icon: 'terminal',
    kind: 'plain',
    worksInPast: true,
    title: () => 'Copy as CLI',
    run: ({ stream, seq }, { world }) => copyCommand(world, `nats stream get ${shellWord(stream)} ${seq}`),
  }),
];

const deleteMessage = defineAction<OnMessage>({
  id: 'message.remove',
  icon: 'trash',
  kind: 'hold',
  label: 'Delete',
  title: ({ seq }) => `Delete message ${count(seq)}`,
  detail: ({ stream }) => `This deletes it from all replicas of ${stream}. You cannot undo this`,
  async run({ stream, seq }, { host }) {
    await host.call('message.remove', { stream, seq, secure: false });
    toast({ tone: 'plain', icon: 'trash', title: `Message ${count(seq)} deleted` });
  },
});

export function messageGroups(message: OnMessage, tools: ActionTools): MenuGroup[] {
  const { stream, subject } = message;
  return [
    { entries: [menuEntry(tailSource, { kind: 'stream', stream, subject, start: 'new' }, tools)] },
    { heading: 'Copy', entries: copies.map((action) => menuEntry(action, message, tools)) },
  ];
}

/** @param onRemoved called after the message was deleted through the menu */
export const messageContextMenu = (message: OnMessage, onRemoved?: () => void) =>
  contextMenu(`Actions of message ${count(message.seq)}`, (tools) => {
    const trace = { stream: message.stream, sequence: message.seq };
    const remove = {
      ...deleteMessage,
      run: async () => Promise.resolve(deleteMessage.run(message, tools)).then(onRemoved),
    };
    return [
      { entries: [menuEntry(publishAgain, message, tools), menuEntry(showTrace, trace, tools)] },
      ...messageGroups(message, tools),
      { entries: onRemoved ? [menuEntry(remove, message, tools)] : [] },
    ];
  });

/** A message as JSON for the clipboard. Leaves out a binary payload. */
function messageText(message: MessageDetail, payload: DecodedPayload | null): string {
  const isText = payload !== null && (payload.form === 'json' || payload.form === 'text') && payload.problem === null;
  return JSON.stringify(
    {
      seq: message.seq,
      subject: message.subject,
      time: message.time,
      headers: message.headers,
      ...(isText ? { payload: payload.text } : { payloadBytes: message.size }),
      ...(payload?.isCut ? { payloadIsCut: true } : {}),
    },
    null,
    2,
  );
}
