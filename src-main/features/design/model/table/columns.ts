import {
  DURABILITIES,
  KEEP_LABELS,
  SUBJECT_KINDS,
  subscriberName,
  subscriberQueue,
  type PlannedSubject,
} from '../document.ts';
import { checkPlannedSubject } from '../tokens.ts';
import { readKeep } from './read-keep.ts';
import { readNumber } from './read-number.ts';
import { readRate } from './read-rate.ts';

export type ColumnId =
  | 'subject'
  | 'durability'
  | 'kind'
  | 'rate'
  | 'size'
  | 'owner'
  | 'publishers'
  | 'subscribers'
  | 'keep'
  | 'order'
  | 'purpose';

/**
 * The result of parsing a cell: a patch for the subject, or an error text in `wrong`. For an empty cell, the patch
 * removes the column's field from the subject.
 */
export type ReadCell = { patch: Partial<PlannedSubject> } | { wrong: string };

/**
 * A column of the editable table of subjects. A cell has one text form, which is used for display, typing, copying and
 * pasting.
 */
export interface TableColumn {
  id: ColumnId;
  title: string;
  isNumber?: boolean;
  isMono?: boolean;
  /** The allowed values, if the column has a fixed set. */
  choices?: readonly string[];
  show: (subject: PlannedSubject) => string;
  read: (text: string) => ReadCell;
  compare: (a: PlannedSubject, b: PlannedSubject) => number;
}

const byText = (show: (subject: PlannedSubject) => string) => (a: PlannedSubject, b: PlannedSubject) =>
  show(a).localeCompare(show(b), 'en', { numeric: true });

function words(id: 'owner' | 'order' | 'purpose', title: string): TableColumn {
  const show = (subject: PlannedSubject) => subject[id] ?? '';
  return {
    id,
    title,
    show,
    read: (text) => ({ patch: { [id]: text.trim() === '' ? undefined : text.trim() } as Partial<PlannedSubject> }),
    compare: byText(show),
  };
}

function figure(id: 'rate' | 'size', title: string, unit: string): TableColumn {
  return {
    id,
    title,
    isNumber: true,
    show: (subject) => (subject[id] === undefined ? '' : String(subject[id])),
    read(text) {
      if (text.trim() === '') return { patch: { [id]: undefined } as Partial<PlannedSubject> };
      const value = (id === 'rate' ? readRate : readNumber)(text);
      if (!Number.isFinite(value) || value < 0) return { wrong: `“${text.trim()}” is not a valid number of ${unit}.` };
      return { patch: { [id]: value } };
    },
    compare: (a, b) => (a[id] ?? -1) - (b[id] ?? -1),
  };
}

function choice(
  id: 'durability' | 'kind',
  title: string,
  choices: readonly string[],
  also: Readonly<Record<string, string>> = {},
): TableColumn {
  const show = (subject: PlannedSubject) => subject[id] ?? '';
  return {
    id,
    title,
    choices,
    show,
    read(text) {
      const typed = text.trim().toLowerCase();
      if (typed === '') return { patch: { [id]: undefined } as Partial<PlannedSubject> };
      const value =
        choices.find((choice) => choice === typed) ?? also[typed] ?? choices.find((choice) => choice.startsWith(typed));
      if (value === undefined)
        return { wrong: `“${text.trim()}” is not valid. Enter one of these: ${choices.join(', ')}.` };
      return { patch: { [id]: value } as Partial<PlannedSubject> };
    },
    compare: byText(show),
  };
}

const showPublishers = (subject: PlannedSubject) => (subject.publishers ?? []).join(', ');
const showSubscribers = (subject: PlannedSubject) =>
  (subject.subscribers ?? [])
    .map((subscriber) =>
      subscriberQueue(subscriber) === null
        ? subscriberName(subscriber)
        : `${subscriberName(subscriber)}/${subscriberQueue(subscriber)}`,
    )
    .join(', ');

export const TABLE_COLUMNS: readonly TableColumn[] = [
  {
    id: 'subject',
    title: 'Subject',
    isMono: true,
    show: (subject) => subject.subject,
    read(text) {
      const wrong = text.trim() === '' ? 'A subject needs at least one token.' : checkPlannedSubject(text.trim())[0];
      return wrong === undefined ? { patch: { subject: text.trim() } } : { wrong };
    },
    compare: byText((subject) => subject.subject),
  },
  choice('durability', 'Declared', DURABILITIES, {
    critical: 'loss-critical',
    tolerant: 'loss-tolerant',
    stored: 'loss-critical',
    core: 'loss-tolerant',
  }),
  choice('kind', 'Kind', SUBJECT_KINDS),
  figure('rate', 'Msg/s', 'messages per second'),
  figure('size', 'Bytes', 'bytes'),
  words('owner', 'Owner'),
  {
    id: 'publishers',
    title: 'Publishers',
    show: showPublishers,
    read: (text) => ({ patch: { publishers: listOf(text) } as Partial<PlannedSubject> }),
    compare: byText(showPublishers),
  },
  {
    id: 'subscribers',
    title: 'Subscribers',
    show: showSubscribers,
    read: (text) => ({
      patch: {
        subscribers: listOf(text)?.map((item) => {
          const [name = '', queue] = item.split('/').map((part) => part.trim());
          return queue ? { name, queue } : name;
        }),
      } as Partial<PlannedSubject>,
    }),
    compare: byText(showSubscribers),
  },
  {
    id: 'keep',
    title: 'Keep',
    show: (subject) => subject.keep ?? '',
    read(text) {
      if (text.trim() === '') return { patch: { keep: undefined } as Partial<PlannedSubject> };
      const keep = readKeep(text);
      if (keep !== null) return { patch: { keep } };
      return { wrong: `“${text.trim()}” is not valid. Enter a duration such as 30d, or ${KEEP_LABELS.join(', ')}.` };
    },
    compare: byText((subject) => subject.keep ?? ''),
  },
  words('order', 'Order'),
  words('purpose', 'Purpose'),
];

function listOf(text: string): string[] | undefined {
  const items = text
    .split(/[,;]/)
    .map((item) => item.trim())
    .filter(Boolean);
  return items.length > 0 ? items : undefined;
}

/** Maps the column titles that people use in their own tables to Jetlab's columns. */
const OTHER_NAMES: Readonly<Record<string, ColumnId>> = {
  subjects: 'subject',
  topic: 'subject',
  'topic name': 'subject',
  topics: 'subject',
  channel: 'subject',
  class: 'durability',
  'messages/s': 'rate',
  team: 'owner',
  publisher: 'publishers',
  producer: 'publishers',
  producers: 'publishers',
  subscriber: 'subscribers',
  consumer: 'subscribers',
  consumers: 'subscribers',
  retention: 'keep',
  description: 'purpose',
};

/** The column with this title; `null` if there is none. */
export function columnNamed(title: string): ColumnId | null {
  const name = title.trim().toLowerCase();
  const column = TABLE_COLUMNS.find((column) => column.id === name || column.title.toLowerCase() === name);
  return column?.id ?? (Object.hasOwn(OTHER_NAMES, name) ? (OTHER_NAMES[name] ?? null) : null);
}
