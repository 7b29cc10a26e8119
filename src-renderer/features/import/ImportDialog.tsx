import { useMemo, useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { columnKey, type ChosenColumns } from '#features/import/model/formats/table/column-uses.ts';
import { isNothing, type ImportedDesign } from '#features/import/model/imported-design.ts';
import { IMPORTS } from '#features/import/model/imports.ts';
import { mergeImport } from '#features/import/model/merge/merge-import.ts';
import { proposePlaceholders, withPlaceholders } from '#features/import/model/merge/placeholders.ts';
import { describeRemark } from '#features/import/model/remarks/account.ts';
import { countRest, shortAccount } from '#features/import/model/remarks/short-account.ts';
import { newDesign } from '#renderer/features/design/document/design-files.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { DropTarget } from './DropTarget.tsx';
import { chooseFile, givenText, type Given } from './given.ts';
import { ImportedLines } from './ImportedLines.tsx';
import { keepColumns } from './kept-columns.ts';
import { ProposedPlaceholders } from './ProposedPlaceholders.tsx';
import { ReadColumns } from './ReadColumns.tsx';
import { Remarks } from './Remarks.tsx';
import { useImport } from './use-import.ts';

interface ImportDialogProps {
  host: HostClient;
  onClose: () => void;
  /** The input that the user has already chosen, dropped or pasted. */
  given?: Given;
}

const ALL = '';
const MAX_ON_ADDING = 6;

/** Previews what Jetlab would import from a file or a text. Creates nothing until the user accepts it. */
export function ImportDialog({ host, onClose, given: first }: ImportDialogProps) {
  const [given, setGiven] = useState<Given | null>(first ?? null);
  const [text, setText] = useState('');
  const [part, setPart] = useState(ALL);
  const [name, setName] = useState<string | null>(null);
  const [taken, setTaken] = useState<ReadonlySet<string>>(new Set());
  const [unread, setUnread] = useState<string | null>(null);
  const open = useDesign((state) => (state.history && !state.typed?.isBroken ? state.id : null));
  const openDesign = useDesign((state) => (open === null ? undefined : state.history?.design));
  const [said, setSaid] = useState<ChosenColumns | null>(null);
  const {
    imported: read,
    fault,
    columns,
    chosen,
    isBusy,
    isOutdated,
  } = useImport(given, part === ALL ? null : part, said);
  const proposals = useMemo(() => (read ? proposePlaceholders(read.design) : []), [read]);
  const imported = useMemo(() => {
    const used = proposals.filter((proposal) => taken.has(proposal.key));
    return read && withPlaceholders(read, used);
  }, [read, proposals, taken]);
  const design = imported?.design;
  const merge = useMemo(
    () => openDesign && imported && mergeImport(openDesign, imported, 'The design'),
    [openDesign, imported],
  );
  const onAdding = merge?.remarks.map(describeRemark) ?? [];
  const isEmpty = isOutdated || imported === null || isNothing(imported);
  const title = name ?? design?.name ?? '';
  // The chosen part stays in the list if it cannot be imported, so that the user can go back.
  const parts = [...new Set([...(imported?.parts ?? []), part])].filter((id) => id !== ALL);
  const problem = unread ?? fault;

  const take = (next: Promise<Given>) => {
    setUnread(null);
    next.then(
      (files) => {
        setGiven(files);
        setPart(ALL);
        setSaid(null);
        setTaken(new Set());
      },
      (thrown: unknown) => setUnread(toErrorData(thrown, 'design').message),
    );
  };
  const add = () => {
    if (!merge) return;
    useDesign.getState().change(merge);
    onClose();
    const done = merge.steps.length === 0 ? 'The import has nothing new for the design' : `Done: ${merge.title}`;
    announce(onAdding.length === 0 ? done : `${done}, with ${counted(onAdding.length, 'remark')}`);
  };
  const create = () => {
    if (!design) return;
    onClose();
    void newDesign(host, title.trim() || 'imported', design);
  };
  return (
    <Dialog
      onClose={onClose}
      title="Import a design"
      icon="upload"
      size="xl"
      footer={
        <>
          {open !== null && (
            <Button size="lg" isDisabled={isEmpty} onPress={add}>
              {`Add to ${open}`}
            </Button>
          )}
          <Button size="lg" variant="primary" isDisabled={isEmpty} onPress={create}>
            {open === null ? 'Use it' : 'Use it as a new design'}
          </Button>
        </>
      }
    >
      <DropTarget onDrop={take} className="stack">
        <div className="text-3 fs-12 line">
          <Button size="sm" icon="upload" onPress={() => chooseFile(take)}>
            Choose a file
          </Button>
          <span>Or drop a file or folder here, or paste a text: {IMPORTS}.</span>
        </div>
        {first === undefined && (given === null || text !== '') && (
          <CodeEditor
            label="Text to import"
            value={text}
            onChange={(typed) => {
              setText(typed);
              setUnread(null);
              setGiven(typed.trim() === '' ? null : givenText(typed));
            }}
            language="yaml"
            lines={8}
          />
        )}
        {isBusy && (
          <p className="text-3 fs-12" role="status">
            Reading …
          </p>
        )}
        {problem !== null && (
          <Note
            kind={columns.length > 0 ? 'late' : 'down'}
            title={columns.length > 0 ? 'Say which column has the subjects' : 'Jetlab cannot make a design from this'}
          >
            {columns.length > 0 ? 'Jetlab does not see them in this table.' : problem}
          </Note>
        )}
        {!isBusy && (
          <ReadColumns
            columns={columns}
            onChange={(title, use) => {
              const next = { ...(said ?? chosen), [columnKey(title)]: use };
              keepColumns(columns, next);
              setSaid(next);
            }}
          />
        )}
        {parts.length > 0 && (
          <div className="line">
            <Select
              label="Part of the file"
              options={[{ id: ALL, label: 'Take everything' }, ...parts.map((id) => ({ id, label: `Only ${id}` }))]}
              value={part}
              onChange={setPart}
            />
          </div>
        )}
        {imported && design && (
          <>
            <Account imported={imported} />
            {onAdding.length > 0 && (
              <Note kind="late" title={`If you add it to ${open}`}>
                <Remarks shown={onAdding.slice(0, MAX_ON_ADDING)} folded={onAdding.slice(MAX_ON_ADDING)} />
              </Note>
            )}
            <ImportedLines title={imported.kind} lines={imported.lines} remarks={imported.remarks} />
            {proposals.length > 0 && <ProposedPlaceholders proposals={proposals} taken={taken} onChange={setTaken} />}
            <Field label="Name">{(ids) => <Input {...ids} value={title} onChange={setName} />}</Field>
          </>
        )}
      </DropTarget>
    </Dialog>
  );
}

/** Says what came and what is missing. Defaults and minor guesses are folded away. */
function Account({ imported }: { imported: ImportedDesign }) {
  const short = useMemo(() => shortAccount(imported), [imported]);
  return (
    <Note kind={short.lines.length > 0 ? 'late' : 'plain'} title={short.came}>
      <Remarks shown={short.lines} folded={[...short.more, ...short.minor]} summary={countRest(short)} />
    </Note>
  );
}
