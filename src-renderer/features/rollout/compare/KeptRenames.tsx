import type { OutputOf } from '#features/contracts.ts';
import type { Design } from '#features/design/model/document.ts';
import { mappedAwayText } from '#features/rollout/model/apply/mapped-away.ts';
import { followedText } from '#features/rollout/model/rename/format.ts';
import { renameInDesign } from '#features/rollout/model/rename/rename-in-design.ts';
import type { FollowedRename } from '#features/rollout/model/rename/rename.ts';
import { useDesign } from '#renderer/features/design/document/design-state.ts';
import { navigate } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { pathOfTab } from '../namespace/tabs.ts';
import styles from './CompareView.module.css';

interface KeptRenamesProps extends Pick<OutputOf<'design.compare'>, 'renames' | 'mappedAway'> {
  design: Design;
}

/**
 * Shows two kinds of warning about subject rewriting on the servers. One is for a subject rename that stays in effect
 * after the design is applied. The other is for a stream that misses messages, because a mapping sends them to another
 * subject.
 */
export function KeptRenames({ renames, mappedAway, design }: KeptRenamesProps) {
  return (
    <>
      {mappedAway.map((item) => (
        <Note key={`${item.stream} ${item.subject} ${item.to}`} kind="down" title={`${item.stream} misses messages`}>
          {mappedAwayText(item)}
        </Note>
      ))}
      {renames.map((rename) =>
        rename.next === null ? (
          <EndedRename key={`${rename.from} ${rename.to}`} rename={rename} design={design} />
        ) : (
          <Note
            key={`${rename.from} ${rename.to}`}
            kind="plain"
            title="A rename is under way"
            actions={
              <Button size="sm" onPress={() => navigate(pathOfTab('rename', rename.from, rename.to))}>
                Go on, or take it back
              </Button>
            }
          >
            {followedText(rename)}
            <Names
              names={rename.names.map(({ kind, name, plan, now }) => ({
                of: `${kind} ${name}`,
                before: plan.join(', '),
                after: now.join(', '),
              }))}
            />
          </Note>
        ),
      )}
    </>
  );
}

function EndedRename({ rename, design }: { rename: FollowedRename; design: Design }) {
  const { change, names } = renameInDesign(design, rename);
  const accept = () => {
    useDesign.getState().change(change);
    announce(change.title);
  };
  return (
    <Note
      kind="late"
      title="This design has old names"
      actions={
        <Button size="sm" variant="primary" onPress={accept}>
          {`Change ${counted(names.length, 'name')} in the design`}
        </Button>
      }
    >
      {followedText(rename)}
      <Names names={names} />
    </Note>
  );
}

function Names({ names }: { names: ReturnType<typeof renameInDesign>['names'] }) {
  if (names.length === 0) return null;
  return (
    <details>
      <summary>Show {counted(names.length, 'name')}</summary>
      <ul className={styles.names}>
        {names.map(({ of, before, after }, i) => (
          <li key={i}>
            {of}: <span className="mono">{before}</span> becomes <span className="mono">{after}</span>
          </li>
        ))}
      </ul>
    </details>
  );
}
