import { useRef, useState, type FormEvent } from 'react';
import { create } from 'zustand';
import type { SearchState, StreamFacts } from '#features/message/model/message.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { count } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { useFocusBack } from '#renderer/ui/screen-focus.ts';
import { Switch } from '#renderer/ui/Switch.tsx';
import styles from '../messages.module.css';
import { useMissing } from '../use-missing.ts';
import { EMPTY_FORM, queryOf, type FormProblems, type SearchForm } from './search-form.ts';
import { SearchProgress } from './SearchProgress.tsx';
import { SearchResults } from './SearchResults.tsx';

interface SearchPanelProps {
  facts: StreamFacts;
  filter: string | null;
  selected: number | null;
  onSelect: (seq: number) => void;
  /** Called to leave the search results and show this message in the stream's message list. */
  onShow: (seq: number) => void;
  onClose: () => void;
}

/** Searches the content of all messages in a stream. The results stay until the next search. */
export function SearchPanel({ facts, filter, selected, onSelect, onShow, onClose }: SearchPanelProps) {
  const last = useLastSearch(`${facts.stream} ${facts.created}`);
  const [form, setForm] = useState<SearchForm>(last.form ?? EMPTY_FORM);
  const [problems, setProblems] = useState<FormProblems>({});
  const fields = useRef<HTMLFormElement>(null);
  useFocusBack(fields);
  const start = useCall('message.startSearch');
  const state: SearchState | null | undefined = useTopic(last.id === null ? null : 'message.search', {
    id: last.id ?? '',
  });
  const found = state?.rows ?? [];
  const { missing, error: checkError } = useMissing(facts, state?.at === 'running' ? [] : found.map(({ seq }) => seq));
  const rows = found.filter(({ seq }) => !missing.has(seq));
  const change = (part: Partial<SearchForm>) => setForm({ ...form, ...part });

  const search = async (event: FormEvent) => {
    event.preventDefault();
    const made = queryOf(form, filter, Date.now());
    setProblems('problems' in made ? made.problems : {});
    if ('problems' in made) return;
    const begun = await start.call({ stream: facts.stream, query: made.query });
    if (begun) last.keep(begun.id, form);
  };
  const field = (name: keyof SearchForm, label: string, placeholder: string) => (
    <Field label={label} error={problems[name]}>
      {(ids) => (
        <Input
          {...ids}
          mono
          size="sm"
          placeholder={placeholder}
          value={String(form[name])}
          onChange={(value) => change({ [name]: value })}
        />
      )}
    </Field>
  );
  return (
    <>
      <header className={styles.head}>
        <h2>Search content</h2>
        {filter !== null && (
          <span className={styles.caption}>
            on <SafeText text={filter} className="mono" />
          </span>
        )}
        <span className="grow" />
        <IconButton icon="close" label="Close search" onPress={onClose} />
      </header>
      <form
        ref={fields}
        className={styles.form}
        onKeyDown={({ key }) => key === 'Escape' && onClose()}
        onSubmit={(event) => void search(event)}
      >
        <Field
          label={form.isRegex ? 'Regular expression for the payload' : 'Text in the payload or a header'}
          error={problems.text}
        >
          {(ids) => (
            <Input
              {...ids}
              autoFocus
              mono
              icon="search"
              placeholder={form.isRegex ? '"amount":\\s*1\\d\\d' : 'adyen'}
              value={form.text}
              onChange={(text) => change({ text })}
            />
          )}
        </Field>
        <div className="line wrap">
          <Switch isOn={form.isRegex} onChange={(isRegex) => change({ isRegex })}>
            Regular expression
          </Switch>
          <Switch isOn={form.isCaseSensitive} onChange={(isCaseSensitive) => change({ isCaseSensitive })}>
            Match case
          </Switch>
        </div>
        <div className={styles.pair}>
          {field('path', 'JSON path', '$.payment.amount')}
          {field('equals', 'equals', 'any value')}
          {field('headerName', 'Header', 'Nats-Msg-Id')}
          {field('headerValue', 'contains', 'any value')}
          {field('minSize', 'From bytes', '0')}
          {field('maxSize', 'To bytes', 'any')}
          {field('from', 'Stored from', '14:30')}
          {field('to', 'until', 'now')}
        </div>
        <div className="line wrap">
          <Button type="submit" variant="primary" icon="search" busy={start.isBusy}>
            Search {count(facts.messages)} messages
          </Button>
        </div>
        {start.error && <ErrorNote error={start.error} />}
        {!facts.allowDirect && (
          <Note kind="late">
            allow_direct is off, so this search uses a temporary consumer. Where that would remove messages or is not
            allowed, it asks the leader for each message, which is slow.
          </Note>
        )}
      </form>
      {state && (
        <>
          <SearchProgress state={state} gone={found.length - rows.length} lastSeq={facts.last_seq} />
          {checkError && (
            <div className={styles.note}>
              <Note kind="late" title="Jetlab cannot check whether these messages still exist" role="status">
                {checkError.message}
              </Note>
            </div>
          )}
          <SearchResults
            state={{ ...state, rows }}
            selected={selected === null ? null : { stream: facts.stream, seq: selected }}
            onSelect={({ seq }) => onSelect(seq)}
            onShow={({ seq }) => onShow(seq)}
          />
        </>
      )}
    </>
  );
}

interface Kept {
  id: string;
  form: SearchForm;
}

/** The last search of each stream, so that it is still there when the user reopens the panel. */
const useSearches = create<{ byStream: Readonly<Record<string, Kept>> }>(() => ({ byStream: {} }));

function useLastSearch(stream: string) {
  const kept = useSearches((state) => (Object.hasOwn(state.byStream, stream) ? state.byStream[stream] : undefined));
  return {
    id: kept?.id ?? null,
    form: kept?.form ?? null,
    keep(id: string, form: SearchForm): void {
      useSearches.setState(({ byStream }) => ({ byStream: { ...byStream, [stream]: { id, form } } }));
    },
  };
}
