import { toErrorData } from '#basics/errors/to-error-data.ts';
import { shellWord } from '#basics/text/shell-word.ts';
import { copyCommand, defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { diagnose } from '#renderer/features/diagnosis/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { consumerPath, newConsumerPath, streamPath } from '#renderer/state/paths.ts';
import { currentPath, navigate } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { lazyPart } from '#renderer/ui/lazy-part.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { InterestLossNote } from './InterestLossNote.tsx';

const PauseDialog = lazyPart(async () => (await import('./dialogs/PauseDialog.tsx')).PauseDialog);
const ResetDialog = lazyPart(async () => (await import('./dialogs/ResetDialog.tsx')).ResetDialog);

/** The consumer that an action acts on. */
export interface OnConsumer {
  stream: string;
  consumer: string;
}

const key = ({ stream, consumer }: OnConsumer) => ({ stream, name: consumer });

export const newConsumer = defineAction<{ stream: string }>({
  id: 'consumer.new',
  icon: 'plus',
  kind: 'plain',
  label: 'New consumer',
  title: ({ stream }) => `New consumer on ${stream}`,
  cli: ({ stream }) => `nats consumer add ${shellWord(stream)}`,
  worksInPast: true,
  run: ({ stream }) => navigate(newConsumerPath(stream)),
});

export const openConsumer = defineAction<OnConsumer>({
  id: 'consumer.open',
  icon: 'users',
  kind: 'plain',
  label: 'Open',
  title: ({ consumer }) => consumer,
  detail: ({ stream }) => `Consumer of ${stream}`,
  cli: ({ stream, consumer }) => `nats consumer info ${shellWord(stream)} ${shellWord(consumer)}`,
  worksInPast: true,
  run: ({ stream, consumer }) => navigate(consumerPath(stream, consumer)),
});

export const editConsumer = defineAction<OnConsumer>({
  id: 'consumer.edit',
  icon: 'edit',
  kind: 'plain',
  label: 'Edit',
  title: ({ consumer }) => `Edit ${consumer}`,
  cli: ({ stream, consumer }) => `nats consumer edit ${shellWord(stream)} ${shellWord(consumer)}`,
  run: ({ stream, consumer }) => navigate(consumerPath(stream, consumer, 'edit')),
});

/** Copies the whole configuration, as the server has it. */
export const copyConsumer = defineAction<OnConsumer>({
  id: 'consumer.copyJson',
  icon: 'copy',
  kind: 'plain',
  label: 'Copy as JSON',
  title: () => 'Copy configuration as JSON',
  cli: ({ stream, consumer }) => `nats consumer info ${shellWord(stream)} ${shellWord(consumer)} --json`,
  worksInPast: true,
  async run(context, { host }) {
    const { config } = await host.call('consumer.get', key(context));
    const isCopied = await copyText(JSON.stringify(config, null, 2));
    announce(isCopied ? `Copied the configuration of ${context.consumer}` : 'The clipboard is not available.');
  },
});

/** Copies the command that creates the same consumer. */
export const copyConsumerCommand = defineAction<OnConsumer>({
  id: 'consumer.copyCli',
  icon: 'terminal',
  kind: 'plain',
  label: 'Copy as command',
  title: () => 'Copy command',
  worksInPast: true,
  run: ({ stream, consumer }, { world }) =>
    copyCommand(world, `nats consumer info ${shellWord(stream)} ${shellWord(consumer)}`),
});

export const pauseConsumer = defineAction<OnConsumer>({
  id: 'consumer.pause',
  since: '2.11.0',
  icon: 'pause',
  kind: 'plain',
  label: 'Pause',
  title: ({ consumer }) => `Pause ${consumer}`,
  detail: () => 'stops delivery for some time',
  cli: ({ stream, consumer }) => `nats consumer pause ${shellWord(stream)} ${shellWord(consumer)} 1h`,
  run: (context, { host }) =>
    openDialog((close) => (
      <PauseDialog
        consumer={context.consumer}
        onPause={(until) => host.call('consumer.pause', { ...key(context), until })}
        onClose={close}
      />
    )),
});

export const resumeConsumer = defineAction<OnConsumer>({
  id: 'consumer.resume',
  since: '2.11.0',
  icon: 'play',
  kind: 'plain',
  label: 'Resume',
  title: ({ consumer }) => `Resume ${consumer}`,
  cli: ({ stream, consumer }) => `nats consumer resume ${shellWord(stream)} ${shellWord(consumer)}`,
  run: (context, { host }) => host.call('consumer.resume', key(context)),
});

export const resetConsumer = defineAction<OnConsumer>({
  id: 'consumer.reset',
  since: '2.14.0',
  icon: 'restart',
  kind: 'plain',
  label: 'Reset',
  title: ({ consumer }) => `Reset ${consumer}`,
  detail: () => 'continues from another sequence or time',
  cli: ({ stream, consumer }) => `nats consumer reset ${shellWord(stream)} ${shellWord(consumer)}`,
  run: (context, { host }) =>
    openDialog((close) => (
      <ResetDialog
        stream={context.stream}
        consumer={context.consumer}
        onReset={(to) => host.call('consumer.reset', { ...key(context), to })}
        onClose={close}
      />
    )),
});

export const unpinConsumer = defineAction<OnConsumer & { group: string }>({
  id: 'consumer.unpin',
  since: '2.11.0',
  icon: 'link',
  kind: 'plain',
  label: 'Unpin',
  title: ({ group }) => `Unpin ${group}`,
  cli: ({ stream, consumer, group }) =>
    `nats consumer unpin ${shellWord(stream)} ${shellWord(consumer)} ${shellWord(group)}`,
  run: ({ group, ...context }, { host }) => host.call('consumer.unpin', { ...key(context), group }),
});

export const deleteConsumer = defineAction<OnConsumer>({
  id: 'consumer.remove',
  icon: 'trash',
  kind: 'hold',
  label: 'Delete',
  title: ({ consumer }) => `Delete ${consumer}`,
  detail: () => 'deletes its position',
  cli: ({ stream, consumer }) => `nats consumer rm ${shellWord(stream)} ${shellWord(consumer)} --force`,
  async run(context, { host, world }) {
    const { stream, consumer } = context;
    const remove = async () => {
      await host.call('consumer.remove', { ...key(context), confirm: consumer });
      toast({ tone: 'plain', icon: 'trash', title: `${consumer} deleted`, text: 'Its position is lost.' });
      if (currentPath().startsWith(consumerPath(stream, consumer))) navigate(streamPath(stream, 'consumers'));
    };
    const change = { kind: 'remove', name: consumer } as const;
    if (world.streams?.find(({ name }) => name === stream)?.retention === 'limits') return remove();
    // The servers delete a consumer also while its stream cannot answer.
    const check = await host.call('consumer.losses', { stream, change }).then(
      (answer) => ({ answer, error: null }),
      (thrown: unknown) => ({ answer: null, error: toErrorData(thrown, 'consumer.losses') }),
    );
    if (check.answer === null && check.error === null) return remove();
    openDialog((close) => (
      <ConfirmDialog
        title={`Delete ${consumer}`}
        word={consumer}
        confirmLabel={`Delete ${consumer}`}
        onConfirm={remove}
        explain={(thrown) => toErrorData(thrown, 'consumer.remove')}
        onClose={close}
      >
        <InterestLossNote stream={stream} change={change} check={check} />
      </ConfirmDialog>
    ));
  },
});

/**
 * Returns the command palette's entries for consumers. Each stream gets an entry for creating a consumer on it. Each
 * consumer whose Raft group is known gets entries for its actions.
 */
export function consumerOffers(world: World): Offer[] {
  const known = (world.groups ?? []).flatMap(({ stream, consumer }) =>
    stream !== null && consumer !== null ? [{ stream, consumer }] : [],
  );
  return [
    ...(world.streams ?? []).flatMap(({ name }) =>
      offer(newConsumer, { stream: name }, world, { words: 'create add', onlyWhenSought: true }),
    ),
    ...known.flatMap((context) => [
      ...offer(openConsumer, context, world, { group: 'places', words: 'consumer', onlyWhenSought: true }),
      ...[diagnose, editConsumer, pauseConsumer, resumeConsumer, resetConsumer].flatMap((action) =>
        offer(action, context, world, { words: `consumer ${context.stream}`, onlyWhenSought: true }),
      ),
      ...offer(deleteConsumer, context, world, { words: 'remove consumer', onlyWhenSought: true }),
    ]),
  ];
}
