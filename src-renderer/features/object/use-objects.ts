import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import type { ObjectEntry } from '#features/object/model/object.ts';
import { useHost } from '#renderer/host/index.ts';

export interface ObjectsState {
  entries: ReadonlyMap<string, ObjectEntry>;
  /** How many objects of the initial listing have yet to arrive; `null` once the listing is complete. */
  pending: number | null;
  error: ErrorData | null;
}

/**
 * How often the list is updated during the initial listing. Sorting 100,000 rows after each batch would freeze the
 * page.
 */
const SHOWN_EVERY_MS = 200;
const NOTHING: ObjectsState = { entries: new Map(), pending: 0, error: null };

/** The current objects of a bucket, updated with every change. */
export function useObjects(bucket: string): ObjectsState {
  const host = useHost();
  const [state, setState] = useState<ObjectsState>(NOTHING);
  useEffect(() => {
    let entries = new Map<string, ObjectEntry>();
    let pending: number | null = 0;
    let total = 0;
    let error: ErrorData | null = null;
    let timer: ReturnType<typeof setTimeout> | null = null;
    const show = () => {
      timer = null;
      setState({ entries: new Map(entries), pending, error });
    };
    const stop = host.follow('object.list', { bucket }, ({ items }, restarted) => {
      if (restarted) entries = new Map();
      for (const item of items) {
        switch (item.kind) {
          case 'begin':
            if (item.anew) entries = new Map();
            total = item.pending;
            pending = total;
            error = null;
            break;
          case 'entries':
            for (const entry of item.entries) entries.set(entry.name, entry);
            for (const name of item.gone) entries.delete(name);
            if (pending !== null) pending = Math.max(0, total - entries.size);
            break;
          case 'listed':
            pending = null;
            break;
          case 'resumed':
            error = null;
            break;
          case 'problem':
            error = item.error as ErrorData;
        }
      }
      timer ??= setTimeout(show, entries.size === 0 || pending === null ? 0 : SHOWN_EVERY_MS);
    });
    return () => {
      stop();
      if (timer) clearTimeout(timer);
      setState(NOTHING);
    };
  }, [host, bucket]);
  return state;
}
