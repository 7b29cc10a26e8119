import { create } from 'zustand';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { PublishDraft } from '#features/message/model/publish-draft.ts';
import { trackUnsaved } from '#renderer/ui/unsaved.ts';
import { draftOfMessage, type PublishedMessage } from './draft-of-message.ts';

/** The state of this window's publish drawer. The typed content is kept when the drawer is closed. */
interface PublishState {
  isOpen: boolean;
  draft: PublishDraft;
  /**
   * The number of messages and the rate, as typed. An empty count means publishing until the user stops it. An empty
   * rate means as fast as possible.
   */
  count: string;
  rate: string;
  /** The messages of the atomic batch. */
  batch: readonly PublishDraft[];
  /** Whether the user has changed the draft since it was published, saved or loaded. */
  isEdited: boolean;
  change: (part: Partial<PublishDraft>) => void;
  set: (part: Partial<Pick<PublishState, 'count' | 'rate' | 'batch' | 'draft' | 'isEdited'>>) => void;
  close: () => void;
}

export const usePublish = create<PublishState>((set) => ({
  isOpen: false,
  draft: EMPTY_DRAFT,
  count: '1',
  rate: '',
  batch: [],
  isEdited: false,
  change: (part) => set((state) => ({ draft: { ...state.draft, ...part }, isEdited: true })),
  set: (part) => set(part),
  close: () => set({ isOpen: false }),
}));

trackUnsaved('publish', usePublish, ({ draft, isEdited, batch }) => [
  ...(isEdited && (draft.body !== '' || draft.headers.length > 0) ? [{ name: 'The message to publish' }] : []),
  ...(batch.length > 0 ? [{ name: 'The batch to publish' }] : []),
]);

/** Marks the draft as not edited, because the host now has it in its history or as a template. */
export function markSaved(draft: PublishDraft): void {
  if (usePublish.getState().draft === draft) usePublish.setState({ isEdited: false });
}

export const publishDrawer = {
  open,
  /** Puts a message into the drawer, unless that would discard what the user has typed and not published. */
  fill(draft: PublishDraft, count: number): void {
    if (!usePublish.getState().isEdited) usePublish.setState({ draft, count: String(count), rate: '' });
  },
  /** Closes the drawer, so that it no longer covers part of the screen. */
  close: (): void => usePublish.getState().close(),
};

/** Opens the drawer with its last content, or with a message to publish again. */
function open(message: PublishedMessage | null = null, how?: PublishDraft['how']): void {
  const draft = message && { ...draftOfMessage(message), ...(how && { how }) };
  usePublish.setState(draft === null ? { isOpen: true } : { isOpen: true, draft, count: '1', isEdited: false });
}

/**
 * Opens the drawer to publish on a subject. The typed content is kept. The typed subject is kept too if it already
 * begins with the prefix.
 *
 * @param subject the prefix of the subject: `orders.`
 */
export function openPublishTo(subject: string): void {
  const { draft } = usePublish.getState();
  usePublish.setState({ isOpen: true, draft: draft.subject.startsWith(subject) ? draft : { ...draft, subject } });
}
