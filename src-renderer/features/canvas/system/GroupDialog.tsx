import { useState } from 'react';
import { groupElements } from '#features/canvas/model/arrange.ts';
import type { Design } from '#features/design/model/document.ts';
import { listed } from '#features/design/model/system/cards.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { FormFoot } from '#renderer/features/design/parts/FormFoot.tsx';
import { announce } from '#renderer/ui/announcer.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';

interface GroupDialogProps {
  design: Design;
  elements: readonly ElementId[];
  onClose: () => void;
}

/** Asks for a name, and groups the selected services or subject domains into one box of the system map. */
export function GroupDialog({ design, elements, onClose }: GroupDialogProps) {
  const [name, setName] = useState('');
  const known = Object.keys(design.map?.groups ?? {});
  const help = known.length === 0 ? 'The map draws a group as one box.' : `A new name, or one of ${listed(known)}.`;
  const change = name.trim() === '' ? null : groupElements(design, elements, name.trim());
  return (
    <Dialog onClose={onClose} title={`Group ${listed(elements, 3)}`}>
      <form
        className="stack"
        onSubmit={(event) => {
          event.preventDefault();
          if (change === null) return;
          useDesign.getState().change(change);
          announce(change.title);
          onClose();
        }}
      >
        <Field label="Name of the group" help={help}>
          {(ids) => <Input {...ids} autoFocus value={name} onChange={setName} />}
        </Field>
        <FormFoot onLeave={onClose} submit="Group them" isDisabled={change === null} />
      </form>
    </Dialog>
  );
}
