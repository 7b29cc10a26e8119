import { useId, useState } from 'react';
import { isJetlabError } from '#basics/errors/errors.ts';
import { bucketChanges } from '#features/bucket/model/bucket-changes.ts';
import {
  error,
  type BucketDraft,
  type BucketKind,
  type BucketCheckContext,
  type OptionName,
} from '#features/bucket/model/bucket-kind.ts';
import { checkBucket } from '#features/bucket/model/check-bucket.ts';
import { useAccountLimits } from '#renderer/state/use-account-limits.ts';
import { useKept } from '#renderer/state/use-kept.ts';

export type BucketFormState<Draft extends BucketDraft> = ReturnType<typeof useBucketForm<Draft>>;

interface BucketFormOptions<Draft> {
  /** The current options of the bucket that is being edited; `null` for a new bucket. */
  now: Draft | null;
  /** The initial values of a new bucket, where they differ from the defaults of its kind. */
  first: Partial<Draft>;
  checkContext: BucketCheckContext;
  /**
   * Removes from the draft the values of fields that the form currently hides. The form remembers those values, and
   * uses them again when the fields reappear.
   */
  shape?: (draft: Draft) => Draft;
}

interface Input<Draft> {
  edits: Partial<Draft>;
  texts: Readonly<Record<string, string>>;
  /** For each option, the error message if its typed text cannot be parsed, or else `null`. */
  unreadable: Readonly<Record<string, string | null>>;
}

/**
 * Holds the state of the form that creates or edits a bucket. Only the user's edits are stored. An untouched option
 * therefore always has the server's exact value, even if another client changes it meanwhile.
 */
export function useBucketForm<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  { now, first, checkContext, shape = (draft) => draft }: BucketFormOptions<Draft>,
) {
  const id = useId();
  const account = useAccountLimits();
  // For an existing bucket, store the typed input under `id`, which is new on each mount. The bucket's form then always
  // opens with the server's values, and not with earlier input.
  const [{ edits, texts, unreadable }, setInput, forget] = useKept<Input<Draft>>(
    now === null ? `new ${kind.prefix}` : 'bucket settings',
    now === null ? '' : id,
    () => ({ edits: {}, texts: {}, unreadable: {} }),
  );
  const [typingIn, setTypingIn] = useState<string | null>(null);
  const [isTried, setTried] = useState(false);

  const draft = shape({ ...(now ?? { ...kind.fresh, ...first }), ...edits });
  const changes = now === null ? [] : bucketChanges(kind, now, draft);
  const problems = [
    ...Object.entries(unreadable).flatMap(([name, text]) => (text === null ? [] : [error(name, text)])),
    ...changes.flatMap(({ field, refused }) => (refused === undefined ? [] : [error(field, refused)])),
    // Drop the problems of fields whose text cannot be parsed, because `checkBucket` saw only their previous value.
    ...checkBucket(kind, draft, { ...checkContext, account }).filter(
      ({ field }) => (unreadable[field] ?? null) === null,
    ),
  ];
  const errors = problems.filter(({ severity }) => severity === 'error');
  const wrong = new Set(errors.map(({ field }) => field)).size;
  const put = (part: keyof Input<Draft>, name: string, value: unknown) =>
    setInput((old) => ({ ...old, [part]: { ...old[part], [name]: value } }));
  const set = (name: OptionName<Draft>, value: unknown) => put('edits', name, value);

  return {
    kind,
    draft,
    changes,
    set,
    servers: checkContext.servers,
    isNew: now === null,
    /**
     * Discards the typed input. Without this call, the form for a new bucket shows that input again when it is
     * reopened.
     */
    forget,
    /** The id for the element around all fields. */
    id,
    /** The number of options that the user must correct. It is 0 until the user has tried to save. */
    toCorrect: isTried ? wrong : 0,
    /**
     * The error of an option. Until the user tries to save, none is shown for the field being typed in, or for an
     * untouched field of a new bucket.
     */
    errorOf(name: OptionName<Draft>): string | undefined {
      const isDue = isTried || (typingIn !== name && (now !== null || name in edits || name in unreadable));
      return isDue ? errors.find(({ field }) => field === name)?.text : undefined;
    },
    adviceOf: (name: OptionName<Draft>) =>
      problems.filter(({ field, severity }) => field === name && severity === 'advice').map(({ text }) => text),
    /**
     * Returns the props for an option's text field. The field shows `written` until the user types.
     *
     * @param read parses the typed text into the option's value, or throws `invalid-config`
     * @param part distinguishes several fields of one option
     */
    typed: (name: OptionName<Draft>, written: string, read: (text: string) => unknown, part = '') => ({
      value: texts[name + part] ?? written,
      onBlur: () => setTypingIn(null),
      onChange(text: string): void {
        put('texts', name + part, text);
        setTypingIn(name);
        let reason: string | null = null;
        try {
          set(name, read(text));
        } catch (thrown) {
          if (!isJetlabError(thrown, 'invalid-config')) throw thrown;
          reason = thrown.details.reason.replace(/\.?$/, '.');
        }
        put('unreadable', name, reason);
      },
    }),
    /**
     * Validates the draft, and returns whether it can be sent. If it cannot, all errors become visible and the first
     * invalid field gets the focus.
     */
    isReady(): boolean {
      setTried(true);
      if (wrong > 0)
        requestAnimationFrame(() =>
          document.getElementById(id)?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus(),
        );
      return wrong === 0;
    },
  };
}
