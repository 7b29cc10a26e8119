import type { PlannedRole } from '#broker/cluster/access/model/roles.ts';
import { updateItem } from '#features/design/model/edit/items.ts';
import { renameRole } from '#features/design/model/edit/rename-item.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { useDesign } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import { GonePlan } from './GonePlan.tsx';
import styles from './inspector.module.css';
import { NotesOf } from './NotesOf.tsx';
import { remove } from './remove-item.ts';
import { switchedResponses } from './responses.ts';
import { ValueField } from './ValueField.tsx';

interface RolePlanProps {
  model: DesignModel;
  name: string;
  onClose: () => void;
}

/** The inspector for a role of the design. It edits the role's permissions and members. */
export function RolePlan({ model, name, onClose }: RolePlanProps) {
  const at = model.design.roles.findIndex((role) => role.name === name);
  const role = model.design.roles[at];
  const set = (patch: Partial<PlannedRole>) => {
    const { history, change } = useDesign.getState();
    if (history) change(updateItem(history.design, 'roles', at, patch));
    return null;
  };
  return (
    <Inspector
      label={`Role ${name}`}
      onClose={onClose}
      head={
        <>
          <Icon name="users" />
          <h2>{name}</h2>
        </>
      }
    >
      {!role ? (
        <GonePlan what={`role ${name}`} />
      ) : (
        <>
          <Section>
            <ValueField label="Name" isMono value={name} onTake={(text) => takeName(name, text.trim())} />
            <ValueField
              label="Description"
              value={role.description ?? ''}
              onTake={(text) => set({ description: text.trim() || undefined })}
            />
            <ValueField
              label="Members"
              value={(role.members ?? []).join(', ')}
              placeholder={name}
              help="Publishers and subscribers with this role."
              onTake={(text) => set({ members: listOf(text, /[,\n]/) })}
            />
            <Switch
              isOn={Boolean(role.allow_responses)}
              onChange={(on) => set({ allow_responses: switchedResponses(useDesign.getState().id ?? '', role, on) })}
            >
              Can reply to requests
            </Switch>
          </Section>
          {(['publish', 'subscribe'] as const).map((side) => (
            <Section key={side} title={side === 'publish' ? 'Publish' : 'Subscribe'}>
              {(['allow', 'deny'] as const).map((list) => (
                <ValueField
                  key={list}
                  label={list === 'allow' ? 'Allow' : 'Deny'}
                  isMono
                  isLong
                  value={(role[side]?.[list] ?? []).join('\n')}
                  placeholder={
                    list === 'allow' ? (side === 'publish' && role.allow_responses ? 'only replies' : 'everything') : ''
                  }
                  onTake={(text) => {
                    const next = { ...role[side], [list]: listOf(text, /\n/) };
                    const isEmpty = !next.allow && !next.deny;
                    return set({ [side]: isEmpty ? undefined : next });
                  }}
                />
              ))}
            </Section>
          ))}
          <NotesOf model={model} on={`role:${name}`} />
          <Section>
            <div className={styles.actions}>
              <Button size="sm" icon="trash" onPress={() => remove('roles', at)}>
                Remove from plan
              </Button>
            </div>
          </Section>
        </>
      )}
    </Inspector>
  );
}

function takeName(from: string, to: string): string | null {
  const { history, renameChosen } = useDesign.getState();
  if (!history || from === to) return null;
  if (to === '') return 'Enter a name.';
  if (history.design.roles.some((role) => role.name === to)) return `The plan already has a role ${to}.`;
  renameChosen(renameRole(history.design, from, to), to);
  return null;
}

function listOf(text: string, between: RegExp): string[] | undefined {
  const items = text
    .split(between)
    .map((item) => item.trim())
    .filter(Boolean);
  return items.length > 0 ? items : undefined;
}
