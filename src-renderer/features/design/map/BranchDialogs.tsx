import { useState, type ReactNode } from 'react';
import { lastOf, parentOf } from '#features/design/model/edit/branches.ts';
import type { TokenNode } from '#features/design/model/tree/token-tree.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { FormFoot } from '../parts/FormFoot.tsx';
import { SubjectText } from '../parts/SubjectText.tsx';
import type { DesignModel } from '../view/design-model.ts';
import { besides, insertBefore, merge, moveUnder, splitOff } from './branch-edits.ts';
import styles from './BranchDialogs.module.css';

interface FrameProps {
  title: string;
  label: string;
  /** Performs the edit. Returns `null` on success, or the problem. */
  onDone: () => string | null;
  onClose: () => void;
  children: (error: string | null) => ReactNode;
}

/** A small dialog that performs one edit of the design. If the edit is refused, it stays open and shows the reason. */
function EditDialog({ title, label, onDone, onClose, children }: FrameProps) {
  const [error, setError] = useState<string | null>(null);
  const submit = () => {
    const wrong = onDone();
    setError(wrong);
    if (wrong === null) onClose();
  };
  return (
    <Dialog onClose={onClose} title={title}>
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault();
          submit();
        }}
      >
        {children(error)}
        <FormFoot onLeave={onClose} submit={label} />
      </form>
    </Dialog>
  );
}

export function InsertDialog({ path, onClose }: { path: string; onClose: () => void }) {
  const [token, setToken] = useState('');
  return (
    <EditDialog
      title={`Insert a token before ${lastOf(path)}`}
      label="Insert token"
      onClose={onClose}
      onDone={() => (token.trim() === '' ? 'Enter a token.' : insertBefore(path, token.trim()))}
    >
      {(error) => (
        <Field label="Token" error={error} help="Use braces for a placeholder, for example {region}.">
          {(ids) => <Input {...ids} mono autoFocus value={token} onChange={setToken} placeholder="{region}" />}
        </Field>
      )}
    </EditDialog>
  );
}

export function SplitDialog({ node, onClose }: { node: TokenNode; onClose: () => void }) {
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const [token, setToken] = useState('');
  return (
    <EditDialog
      title={`Split ${node.path}`}
      label="Split branch"
      onClose={onClose}
      onDone={() =>
        token.trim() === '' ? 'Enter the token of the new branch.' : splitOff(node.path, [...chosen], token.trim())
      }
    >
      {(error) => (
        <>
          <Picks
            legend="Move to the new branch"
            options={node.children.map((child) => ({
              id: child.token.text,
              label: child.token.text,
              count: child.count,
            }))}
            chosen={chosen}
            onChange={setChosen}
          />
          <Field label={`New token instead of ${lastOf(node.path)}`} error={error}>
            {(ids) => <Input {...ids} mono value={token} onChange={setToken} />}
          </Field>
        </>
      )}
    </EditDialog>
  );
}

interface MergeDialogProps {
  paths: readonly string[];
  model: DesignModel;
  onClose: () => void;
}

export function MergeDialog({ paths, model, onClose }: MergeDialogProps) {
  const first = paths[0] ?? '';
  const node = model.tree.at(first);
  const others = node ? besides(node, model.tree.roots).slice(0, 200) : [];
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set(paths.slice(1)));
  const [token, setToken] = useState(lastOf(first));
  return (
    <EditDialog
      title={`Merge ${first} with others`}
      label="Merge branches"
      onClose={onClose}
      onDone={() => merge([first, ...chosen], token.trim())}
    >
      {(error) => (
        <>
          <Picks
            legend="Merge with"
            options={others.map((other) => ({ id: other.path, label: other.token.text, count: other.count }))}
            chosen={chosen}
            onChange={setChosen}
          />
          <Field
            label="Token of the merged branch"
            error={error}
            help="If you enter a new {name}, the old tokens become its values."
          >
            {(ids) => <Input {...ids} mono value={token} onChange={setToken} />}
          </Field>
        </>
      )}
    </EditDialog>
  );
}

interface MoveDialogProps {
  path: string;
  model: DesignModel;
  onClose: () => void;
}

const MAX_SHOWN = 50;

export function MoveDialog({ path, model, onClose }: MoveDialogProps) {
  const [text, setText] = useState('');
  const wanted = text.trim().toLowerCase();
  const parentPaths: string[] = [];
  for (const { path: other } of model.tree.nodes) {
    if (parentPaths.length === MAX_SHOWN) break;
    if (other === path || other.startsWith(`${path}.`) || other === parentOf(path)) continue;
    if (other.toLowerCase().includes(wanted)) parentPaths.push(other);
  }
  return (
    <EditDialog
      title={`Move ${path}`}
      label="Move branch"
      onClose={onClose}
      onDone={() => moveUnder(path, text.trim())}
    >
      {(error) => (
        <>
          <Field label="Move below" error={error} help="Leave empty to move it to the top level.">
            {(ids) => (
              <Input
                {...ids}
                mono
                autoFocus
                list="move-places"
                value={text}
                onChange={setText}
                placeholder="top level"
              />
            )}
          </Field>
          <datalist id="move-places">
            {parentPaths.map((parentPath) => (
              <option key={parentPath} value={parentPath}>
                {parentPath}
              </option>
            ))}
          </datalist>
          <p className={styles.result}>
            New subject: <SubjectText subject={text.trim() === '' ? lastOf(path) : `${text.trim()}.${lastOf(path)}`} />
          </p>
        </>
      )}
    </EditDialog>
  );
}

interface PicksProps {
  legend: string;
  options: readonly { id: string; label: string; count: number }[];
  chosen: ReadonlySet<string>;
  onChange: (chosen: ReadonlySet<string>) => void;
}

function Picks({ legend, options, chosen, onChange }: PicksProps) {
  return (
    <fieldset className={styles.picks}>
      <legend>{legend}</legend>
      <div>
        {options.map((option) => (
          <label key={option.id}>
            <input
              type="checkbox"
              checked={chosen.has(option.id)}
              onChange={(event) => {
                const next = new Set(chosen);
                if (event.target.checked) next.add(option.id);
                else next.delete(option.id);
                onChange(next);
              }}
            />
            <SubjectText subject={option.label} />
            <span>{counted(option.count, 'subject')}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
