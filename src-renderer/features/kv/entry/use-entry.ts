import { useEffect, useEffectEvent, useState } from 'react';
import { isJetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { putValue } from '#features/kv/contract/upload.ts';
import type { KvEntry } from '#features/kv/model/kv-entry.ts';
import { ttlText } from '#features/message/model/ttl.ts';
import { draftBytes, draftOfBytes, type PayloadDraft } from '#renderer/features/message/payload/index.ts';
import { useHost } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { base64Of, bytesOf } from '#renderer/ui/base64.ts';
import { afterRead, afterStored, isEdited, useEdits, type Base } from './edits.ts';

export type Reading = { at: 'loading' } | { at: 'ready'; base: Base } | { at: 'failed'; error: ErrorData };

/** One write as it was sent. Its id lets the server deduplicate a retry, so that the value is stored only once. */
interface Sent {
  bytes: Uint8Array;
  /** The expected revision: `null` for any, 0 for a key that must not exist. */
  over: number | null;
  ttl: string;
  headers: KvEntry['headers'];
  writeId: string;
}

/** What went wrong with the last write: a revision conflict, a missing ack, or a refusal. */
export type Trouble =
  | { at: 'conflict'; sent: Sent; base: KvEntry | null; theirs: KvEntry | null }
  /** No ack arrived, so the value may or may not be stored. */
  | { at: 'unknown'; error: ErrorData; sent: Sent; isAsking: boolean }
  | { at: 'refused'; error: ErrorData };

export interface PutOptions {
  /** Write only if the key is still at the revision that was read. */
  guarded: boolean;
  ttl: string;
}

const UNDECIDED = ['server-timeout', 'server-disconnected', 'host-disconnected'] as const;
const FOLLOW_MS = 400;

/**
 * Reads and edits the value of one key. Returns the value as read, the user's edit, and the result of the last write.
 */
export function useEntry(options: { bucket: string; key: string; from: 'any' | 'leader'; newest: number }) {
  const { bucket, key, from, newest } = options;
  const name = `${bucket} ${key}`;
  const host = useHost();
  const edit = useEdits(({ edits }) => edits[name]);
  const changeEdit = useEdits(({ change }) => change);
  const [reading, setReading] = useState<Reading>({ at: 'loading' });
  const [trouble, setTrouble] = useState<Trouble | null>(null);
  const [isBusy, setBusy] = useState(false);
  const read = reading.at === 'ready' ? reading.base : null;
  const base = edit?.base ?? read;
  const baseRevision = base?.entry?.revision ?? 0;
  const hasEdit = isEdited(edit);

  const load = async (how: 'any' | 'leader' = from) => {
    try {
      const answer = await host.call('kv.get', { bucket, key, from: how });
      changeEdit(name, (now) => afterRead(now, answer));
      setReading({ at: 'ready', base: answer });
    } catch (thrown) {
      setReading({ at: 'failed', error: toErrorData(thrown, 'kv.get') });
    }
  };
  const begin = useEffectEvent(() => void load());
  useEffect(() => {
    const timer = setTimeout(() => begin());
    return () => clearTimeout(timer);
  }, [bucket, key, from]);

  // Reload the value shortly after another client has written or purged the key, unless the user is editing it.
  const follow = useEffectEvent(() => {
    if (!hasEdit && newest !== baseRevision && reading.at !== 'loading') void load();
  });
  useEffect(() => {
    const timer = setTimeout(() => follow(), FOLLOW_MS);
    return () => clearTimeout(timer);
  }, [newest]);

  const stored = async ({ bytes, ttl, headers }: Sent, revision: number, words: string) => {
    setTrouble(null);
    announce(`${key}: ${words} ${revision}`);
    const now = { key, revision, time: Date.now(), operation: 'put', ttl: ttl || null, headers } as const;
    changeEdit(name, (current) => afterStored(current, { ...now, size: bytes.length, value: base64Of(bytes) }));
    await load('leader');
  };

  const send = async (sent: Sent) => {
    const { bytes, over, headers, writeId } = sent;
    setBusy(true);
    setTrouble(null);
    const expect =
      over === null
        ? ({ at: 'any' } as const)
        : over === 0
          ? ({ at: 'absent' } as const)
          : ({ at: 'revision', revision: over } as const);
    const ttl = sent.ttl === '' ? {} : { ttl: sent.ttl };
    try {
      const done = await putValue(host, { bucket, key, expect, writeId, headers, ...ttl }, base64Of(bytes));
      await stored(sent, done.revision, 'stored as revision');
    } catch (thrown) {
      const error = toErrorData(thrown, 'kv.put');
      if (isJetlabError(thrown, 'revision-conflict')) {
        const theirs = (await host.call('kv.get', { bucket, key, from: 'leader' }).catch(() => null))?.entry ?? null;
        if (theirs?.operation === 'put' && theirs.value === base64Of(bytes))
          await stored(sent, theirs.revision, 'already has this value, revision');
        else setTrouble({ at: 'conflict', sent, base: base?.entry ?? null, theirs });
      } else if (UNDECIDED.some((code) => isJetlabError(thrown, code)))
        setTrouble({ at: 'unknown', error, sent, isAsking: false });
      else setTrouble({ at: 'refused', error });
    } finally {
      setBusy(false);
    }
  };

  return {
    reading,
    base,
    draft: edit?.draft ?? (base ? draftOfBytes(bytesOf(base.entry?.value ?? '')) : null),
    isEdited: hasEdit,
    isBusy,
    trouble,
    /** Another client wrote a newer revision during the edit. */
    isOvertaken: hasEdit && Math.max(newest, read?.entry?.revision ?? 0) > baseRevision,
    edit: (draft: PayloadDraft) => {
      if (base !== null) changeEdit(name, (now) => ({ draft, base: now?.base ?? base }));
    },
    discard: () => {
      changeEdit(name, () => undefined);
      setTrouble(null);
      void load();
    },
    reload: () => load(),
    put: ({ guarded, ttl }: PutOptions) => {
      const bytes = edit ? draftBytes(edit.draft) : bytesOf(base?.entry?.value ?? '');
      if (bytes === null) return Promise.resolve();
      const over = guarded ? baseRevision : null;
      return send({ bytes, over, ttl: ttl.trim(), headers: base?.entry?.headers ?? {}, writeId: newWriteId() });
    },
    /**
     * Resolves a conflict by overwriting the other client's revision. The write keeps the TTL of that revision, unless
     * the user has changed the TTL.
     */
    putOver: (bytes: Uint8Array, revision: number) => {
      if (trouble?.at !== 'conflict') return Promise.resolve();
      const { sent, base: old, theirs } = trouble;
      const headers = theirs?.headers ?? sent.headers;
      const isTtlTheirs = theirs?.operation === 'put' && sent.ttl === ttlText(old?.ttl ?? null);
      const ttl = isTtlTheirs ? ttlText(theirs.ttl) : sent.ttl;
      changeEdit(name, (now) => now && { ...now, draft: draftOfBytes(bytes) });
      return send({ bytes, over: revision, ttl, headers, writeId: newWriteId() });
    },
    /** Retries a write that got no ack. Sends the value as it was then, without later edits. */
    putAgain: () => (trouble?.at === 'unknown' ? send(trouble.sent) : Promise.resolve()),
    findOut: async () => {
      if (trouble?.at !== 'unknown') return;
      const { sent } = trouble;
      setTrouble({ ...trouble, isAsking: true });
      try {
        const fate = await host.call('kv.fate', { bucket, key, writeId: sent.writeId });
        if (fate.stored) await stored(sent, fate.revision ?? 0, 'was stored as revision');
        else {
          const error = {
            ...trouble.error,
            message: `${key} was not stored.`,
            help: 'Your value is still in the editor. Put it again.',
          };
          setTrouble({ at: 'refused', error });
        }
      } catch (thrown) {
        setTrouble({ at: 'unknown', error: toErrorData(thrown, 'kv.fate'), sent, isAsking: false });
      }
    },
    clearTrouble: () => setTrouble(null),
  };
}

export type EntryState = ReturnType<typeof useEntry>;

function newWriteId(): string {
  return `jetlab-${crypto.randomUUID()}`;
}
