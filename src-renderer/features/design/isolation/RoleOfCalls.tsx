import { useState } from 'react';
import type { UsedSubjects } from '#broker/observe/call/model/used-subjects.ts';
import { emptyDesign } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { permissionLines, putRoleOfCalls, roleNameOf } from '#features/design/model/isolation/role-of-calls.ts';
import { useAnswer, useHost, useTopic, type HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import type { SlotProps } from '#renderer/state/slots.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { pathOfDesign } from '../designer-path.ts';
import { newDesign, shown } from '../document/design-files.ts';
import { useDesign } from '../document/design-state.ts';
import { openDesign } from '../document/open-design.ts';

/** No design has this id. */
const NEW = '+';

/** The button that turns the calls of a program into a role of a design. */
export function RoleOfCalls({ program }: SlotProps['calls.more']) {
  return (
    <Button icon="lock" onPress={() => openDialog((close) => <RoleDialog program={program} onClose={close} />)}>
      Make a role of it
    </Button>
  );
}

function RoleDialog({ program, onClose }: { program: string; onClose: () => void }) {
  const host = useHost();
  const designs = useTopic('design.files', null) ?? [];
  const [chosen, setChosen] = useState<string | null>(null);
  const id = chosen ?? designs[0]?.id ?? NEW;
  const { answer: used, error } = useAnswer('calls.permissions', { program });
  const name = roleNameOf(program);
  const save = () => {
    onClose();
    if (used) void putRole(host, id, name, used);
  };
  return (
    <Dialog
      title={`Make a role of ${program}`}
      icon="lock"
      size="lg"
      onClose={onClose}
      footer={
        <Button variant="primary" size="lg" isDisabled={used === null} onPress={save}>
          Write into the design
        </Button>
      }
    >
      {error && <ErrorNote error={error} />}
      {used && (
        <div className="stack gap-12">
          <p>The least permissions for its {counted(used.calls, 'call')}. Code that did not run may need more.</p>
          {!used.isWhole && <Note kind="late" title="The log lacks some of its calls, so it may need more" />}
          <Code label="Permissions" text={permissionLines(used).join('\n')} />
          <Field label="Design" help={`If it has a role ${name}, these permissions replace that role's.`}>
            {(ids) => (
              <Select
                {...ids}
                label="Design"
                options={[
                  ...designs.map((design) => ({ id: design.id, label: design.id })),
                  { id: NEW, label: 'A new design' },
                ]}
                value={id}
                onChange={setChosen}
              />
            )}
          </Field>
        </div>
      )}
    </Dialog>
  );
}

/** Makes the edit in the Designer, where it can be undone. */
function putRole(host: HostClient, id: string, name: string, used: UsedSubjects): Promise<void> {
  return shown('Jetlab could not write the role', async () => {
    const empty = emptyDesign(name);
    if (id === NEW) return newDesign(host, name, applyChange(empty, putRoleOfCalls(empty, name, used)).design, 'text');
    await openDesign(host, id);
    const { history, change } = useDesign.getState();
    if (history) change(putRoleOfCalls(history.design, name, used));
    else
      toast({ tone: 'down', icon: 'error', title: `${id} has errors`, text: 'Correct them, and make the role again.' });
    navigate(pathOfDesign(id, 'text'));
  });
}
