import { useState } from 'react';
import type { Pair } from '#features/design/model/isolation/isolation.ts';
import { addServiceRoles, ownInboxes } from '#features/design/model/isolation/least.ts';
import { tenantPlaceholder } from '#features/design/model/isolation/tenants.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { useDesign } from '../document/design-state.ts';
import { addRole } from '../document/plan-edits.ts';
import { useAbout } from '../lint/use-about.ts';
import type { DesignModel } from '../view/design-model.ts';
import view from '../view/view.module.css';
import styles from './IsolationView.module.css';
import { Matrix } from './Matrix.tsx';
import { PairDetails } from './PairDetails.tsx';

const NONE = '';
const MAX_NAMED = 6;

/**
 * Shows whether the design's roles are isolated from each other. A table says, for each pair of roles, whether one can
 * read or write the other's subjects. Selecting a pair shows the reasons.
 */
export function IsolationView({ id, model }: { id: string; model: DesignModel }) {
  const { design } = model;
  const [tenant, setTenant] = useState(() => tenantPlaceholder(design));
  const [chosen, setChosen] = useState<Pick<Pair, 'who' | 'whose'> | null>(null);
  const { answer, isBehind } = useAbout(design, { about: 'isolation', tenant });
  const services = answer?.withoutRole ?? [];
  const addRoles = () => {
    const { history, change } = useDesign.getState();
    if (!history) return;
    const next = addServiceRoles(history.design, services);
    change(next);
    announce(next.title);
  };
  if (design.roles.length === 0) {
    return (
      <div className={view.area} role="region" aria-label="Isolation of roles">
        <EmptyState
          icon="users"
          title="No roles yet"
          actions={
            <>
              {services.length > 0 && (
                <Button variant="primary" icon="plus" isDisabled={isBehind} onPress={addRoles}>
                  {`Add roles for ${counted(services.length, 'service')}`}
                </Button>
              )}
              <Button variant={services.length > 0 ? 'outline' : 'primary'} icon="plus" onPress={addRole}>
                Add role
              </Button>
            </>
          }
        >
          A role has the permissions of a user. With roles, Jetlab can tell who reads and writes whose subjects.
        </EmptyState>
      </div>
    );
  }
  if (answer === null) {
    return (
      <div className={view.area} role="region" aria-label="Isolation of roles" aria-busy>
        <Skeleton width="60%" />
      </div>
    );
  }
  const { roles, pairs, tenants } = answer;
  const all = roles.length * (roles.length - 1);
  const open = pairs.filter((pair) => pair.reads.more + pair.writes.more > 0);
  const shown = pairs.find((pair) => pair.who === chosen?.who && pair.whose === chosen.whose) ?? open[0] ?? pairs[0];
  const sharesInbox = pairs.some((pair) =>
    pair.reads.accesses.some((access) => access.via === 'inbox' && access.by === '_INBOX.>'),
  );
  const separateInboxes = () => {
    const { history, change } = useDesign.getState();
    if (!history) return;
    change(ownInboxes(history.design));
    announce('Each role has its own inbox');
  };
  return (
    <div className={view.area} role="region" aria-label="Isolation of roles" aria-busy={isBehind}>
      <header className={view.head}>
        <div>
          <h2>Who can reach whose subjects</h2>
          <p>
            {counted(all, 'pair')} of roles: {count(all - pairs.length)} apart, {count(pairs.length - open.length)} as
            planned, {count(open.length)} with more than planned.
          </p>
        </div>
        <Select
          label="Placeholder of tenants"
          className={view.select}
          options={[
            { id: NONE, label: 'No tenants' },
            ...design.placeholders.slice(0, 200).map(({ name }) => ({ id: name, label: `Tenants: {${name}}` })),
          ]}
          value={tenant ?? NONE}
          onChange={(next) => setTenant(next === NONE ? null : next)}
        />
      </header>
      {tenants.length > 0 && (
        <Note kind="late" title={`${counted(tenants.length, 'role')} can use the subjects of all tenants`}>
          {named(tenants.map((tenant) => tenant.role))}. Their permissions have a wildcard in place of the tenant, so
          each of their clients reaches every tenant. Make a role or an account for each tenant.
        </Note>
      )}
      {services.length > 0 && (
        <Note
          kind="late"
          title={`${counted(services.length, 'service')} without a role`}
          actions={
            <Button size="sm" isDisabled={isBehind} onPress={addRoles}>
              Add roles that allow only the plan
            </Button>
          }
        >
          Nobody can tell what these may do: {named(services)}.
        </Note>
      )}
      {sharesInbox && (
        <Note
          kind="late"
          title="Roles share an inbox"
          actions={
            <Button size="sm" onPress={separateInboxes}>
              Give each role its own inbox
            </Button>
          }
        >
          Answers to requests arrive below _INBOX. Each role that may read _INBOX.&gt; gets the answers of the others.
          Clients then need the option inboxPrefix, for example _INBOX_{roles[0]?.name}.
        </Note>
      )}
      <div className={styles.parts}>
        <Matrix roles={roles} pairs={pairs} chosen={shown ?? null} onChoose={setChosen} />
        {shown && <PairDetails key={`${shown.who} ${shown.whose}`} id={id} pair={shown} />}
      </div>
    </div>
  );
}

function named(names: readonly string[]): string {
  const more = names.length - MAX_NAMED;
  return names.slice(0, MAX_NAMED).join(', ') + (more > 0 ? ` and ${count(more)} more` : '');
}
