import { useState } from 'react';
import type { HostClient } from '#renderer/host/index.ts';
import { ChoiceCards } from '#renderer/ui/ChoiceCards.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { FormFoot } from '../parts/FormFoot.tsx';
import { startDesign } from './design-files.ts';
import { startOf, STARTS } from './starts.ts';

interface NewDesignDialogProps {
  host: HostClient;
  onClose: () => void;
}

/** Creates a design: empty, or from a template or sample. */
export function NewDesignDialog({ host, onClose }: NewDesignDialogProps) {
  const [start, setStart] = useState('blank');
  const [typed, setTyped] = useState<string | null>(null);
  const chosen = startOf(start);
  const title = typed ?? chosen.name;
  const create = () => {
    onClose();
    void startDesign(host, chosen, title.trim() || chosen.name);
  };
  return (
    <Dialog onClose={onClose} title="New design" size="lg">
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault();
          create();
        }}
      >
        <Field label="Name">{(ids) => <Input {...ids} autoFocus value={title} onChange={setTyped} />}</Field>
        <ChoiceCards
          label="Template"
          options={STARTS.map(({ id, title: label, about }) => ({ id, label, text: about }))}
          value={start}
          onChange={setStart}
        />
        <FormFoot onLeave={onClose} submit="Create design" />
      </form>
    </Dialog>
  );
}
