import { useMemo, useRef, useState, type KeyboardEvent } from 'react';
import type { DecodedPayload, PayloadSource } from '#features/message/model/payload.ts';
import { matches } from '#renderer/actions/index.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { FindBar } from './FindBar.tsx';
import { formatCut, extensionOf, formLabels, formatSize } from './format.ts';
import { findRows, linesOf } from './payload-lines.ts';
import { PayloadMenu } from './PayloadMenu.tsx';
import { PayloadText } from './PayloadText.tsx';
import styles from './PayloadView.module.css';
import { SchemaNote } from './SchemaNote.tsx';
import { useDecoded } from './use-decoded.ts';
import { usePayloadFile } from './use-payload-file.ts';
import { keepChoice, readChoice, type ViewChoice } from './view-choice.ts';

interface PayloadViewProps {
  source: PayloadSource;
  /** The accessible name of the view, such as "Payload of message 1,686,512". */
  label: string;
  /** File name for saving, without the extension. */
  fileName: string;
  /** The key under which the user's choice of format is remembered, such as `stream ORDERS`. */
  scope: string;
  /** The title at the left of the bar; "Payload" by default. */
  title?: string;
  /**
   * The message's subject. If it has a schema, the payload is checked against that schema, which also supplies the
   * field names of a Protobuf payload.
   */
  subject?: string | undefined;
}

const FIRST_CHARS = 200_000;
const MAX_CHARS = 4_000_000;
const HEX_CHARS = 100_000;

/**
 * Shows a payload as a foldable tree, as bytes, or as text. The format is detected, unless the user has chosen one.
 * Also shows the payload's size and whether it is complete, and offers search, copy and save. Decoding happens in the
 * host, so that no payload can freeze the window.
 */
export function PayloadView({ source, label, fileName, scope, title = 'Payload', subject }: PayloadViewProps) {
  const [chosen, setChoice] = useState<ViewChoice>(() => readChoice(scope));
  const checked = useAnswer('payload.check', subject === undefined ? undefined : { subject, source });
  const verdict = checked.isCurrent ? checked.answer : null;
  const type = chosen.form === 'auto' && checked.answer?.problems.length === 0 ? checked.answer.type : null;
  const choice: ViewChoice = type === null ? chosen : { ...chosen, form: 'protobuf', type };
  const [whole, setWhole] = useState<string | null>(null);
  const [find, setFind] = useState<{ text: string; at: number } | null>(null);
  const saveFile = usePayloadFile(source);
  const findButton = useRef<HTMLSpanElement>(null);

  const key = JSON.stringify(source);
  const maxChars = whole === key ? MAX_CHARS : FIRST_CHARS;
  const form = choice.pane === 'text' ? 'text' : choice.pane === 'hex' ? null : choice.form;
  const main = useDecoded(source, form, choice, maxChars);
  const withHex = choice.pane === 'hex' || choice.pane === 'both';
  const hex = useDecoded(source, withHex ? 'hex' : null, choice, choice.pane === 'hex' ? maxChars : HEX_CHARS);
  const shown = choice.pane === 'hex' ? hex : main;
  const decoded = shown.at === 'ready' ? shown.value : null;

  const search = find?.text.toLowerCase() ?? '';
  const found = useMemo(
    () => (decoded && search !== '' ? findRows(linesOf(decoded.text), search) : []),
    [decoded, search],
  );
  const current = find && found.length > 0 ? (found[find.at % found.length] ?? null) : null;

  const choose = (change: Partial<ViewChoice>) => {
    const next = { ...chosen, ...change };
    setChoice(next);
    keepChoice(scope, next);
  };
  const copy = async () => {
    if (!decoded) return;
    const part = decoded.isCut ? `the first ${count(decoded.text.length)} characters` : 'the payload';
    announce((await copyText(decoded.text)) ? `Copied ${part}` : 'The clipboard is not available.');
  };
  const save = () => void saveFile(`${fileName}.${extensionOf(decoded?.form ?? 'hex')}`, choice.packing);
  const onKeyDown = (event: KeyboardEvent) => {
    if (!matches(event.nativeEvent, 'Mod+F')) return;
    setFind((old) => old ?? { text: '', at: 0 });
    event.preventDefault();
    event.stopPropagation();
  };
  const closeFind = () => {
    setFind(null);
    findButton.current?.querySelector('button')?.focus();
  };

  const formLabel = formLabels[main.at === 'ready' && choice.pane !== 'text' ? main.value.form : 'json'];
  return (
    <section className={styles.view} aria-label={label} onKeyDown={onKeyDown}>
      <div className={styles.bar}>
        <h3 className={styles.title}>{title}</h3>
        <Segmented
          label="Show payload as"
          size="sm"
          value={choice.pane}
          onChange={(pane) => choose({ pane })}
          options={[
            { id: 'form', label: formLabel === 'Text' || formLabel === 'Hex' ? 'Decoded' : formLabel },
            { id: 'hex', label: 'Hex' },
            { id: 'both', label: 'Both' },
            { id: 'text', label: 'Text' },
          ]}
        />
        <span ref={findButton}>
          <IconButton
            icon="search"
            label="Find in payload"
            keys="Ctrl F"
            size="sm"
            onPress={() => setFind(find ? null : { text: '', at: 0 })}
          />
        </span>
        <IconButton icon="copy" label="Copy payload" size="sm" isDisabled={!decoded} onPress={() => void copy()} />
        <IconButton icon="download" label="Save payload as file" size="sm" onPress={save} />
        <PayloadMenu choice={chosen} decoded={decoded} onChoose={choose} />
      </div>
      {find && (
        <FindBar
          text={find.text}
          at={found.length === 0 ? 0 : find.at % found.length}
          total={found.length}
          isPart={decoded?.isCut ?? false}
          onText={(text) => setFind({ text, at: 0 })}
          onStep={(step) =>
            setFind({ text: find.text, at: (find.at + step + found.length) % Math.max(1, found.length) })
          }
          onClose={closeFind}
        />
      )}
      {decoded && <State decoded={decoded} canLoadMore={maxChars < MAX_CHARS} onLoad={() => setWhole(key)} />}
      {verdict && (
        <div className={styles.note}>
          <SchemaNote verdict={verdict} />
        </div>
      )}
      {shown.at === 'refused' && (
        <div className={styles.note}>
          <ErrorNote error={shown.error} />
        </div>
      )}
      {choice.pane !== 'hex' && main.at === 'ready' && (
        <PayloadText
          label={`${label}, ${formLabels[main.value.form]}`}
          text={main.value.text}
          variant={displayModeOf(main.value)}
          search={search}
          current={choice.pane === 'both' || shown === main ? current : null}
        />
      )}
      {withHex && hex.at === 'ready' && (
        <div className={cx('fill-column', choice.pane === 'both' && styles.below)}>
          <PayloadText
            label={`${label}, bytes`}
            text={hex.value.text}
            variant="hex"
            search={search}
            current={choice.pane === 'hex' ? current : null}
          />
          {choice.pane === 'both' && hex.value.isCut && (
            <p className={styles.state}>This shows only the first bytes. Choose Hex to see more.</p>
          )}
        </div>
      )}
    </section>
  );
}

function displayModeOf(decoded: DecodedPayload): 'values' | 'text' | 'hex' {
  if (decoded.form === 'hex' || (decoded.problem !== null && /^[0-9a-f]{3,} {2}/.test(decoded.text))) return 'hex';
  return decoded.form === 'text' || decoded.form === 'base64' ? 'text' : 'values';
}

/** The status line of a payload: its format, why Jetlab chose that format, and whether all of it is shown. */
function State({
  decoded,
  canLoadMore,
  onLoad,
}: {
  decoded: DecodedPayload;
  canLoadMore: boolean;
  onLoad: () => void;
}) {
  const cut = formatCut(decoded);
  return (
    <>
      <p className={styles.state}>
        {formatSize(decoded)}
        {decoded.guess && <span>{decoded.guess}</span>}
      </p>
      {decoded.problem && (
        <div className={styles.note}>
          <Note kind="late">{decoded.problem}</Note>
        </div>
      )}
      {cut && (
        <div className={styles.note}>
          <Note
            kind="late"
            actions={
              canLoadMore &&
              decoded.isCut && (
                <Button size="sm" onPress={onLoad}>
                  Load all
                </Button>
              )
            }
          >
            {cut} {!canLoadMore && 'Save the payload as a file to see the rest.'}
          </Note>
        </div>
      )}
    </>
  );
}
