import type { ConfigTemplate } from '#features/stream/model/template.ts';
import { PathLink } from '#renderer/state/PathLink.tsx';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import type { DraftState } from '../draft-store.ts';
import { SaveTemplate } from '../start/SaveTemplate.tsx';

interface WizardBarProps<Step extends string> {
  kind: ConfigTemplate['kind'];
  /** The label and path of the list screen (streams or consumers) to which the wizard returns when it is closed. */
  parent: { label: string; path: string };
  name: string;
  draft: DraftState<Step | 'json'>;
  /** The step that the form begins with. */
  firstStep: Step;
  isChoosing: boolean;
  onChoosing: (isChoosing: boolean) => void;
}

/** The bar above a wizard: the breadcrumb, the choice of form or JSON, and a link back to the templates. */
export function WizardBar<Step extends string>({
  kind,
  parent,
  name,
  draft,
  firstStep,
  isChoosing,
  onChoosing,
}: WizardBarProps<Step>) {
  const isJson = draft.step === 'json';
  return (
    <ScreenBar
      crumb={
        <>
          <PathLink to={parent.path} className="text-3">
            {parent.label}
          </PathLink>
          <Icon name="chevron-right" size={14} />
        </>
      }
      title={`New ${kind}`}
      actions={
        <>
          {!isChoosing && (
            <>
              <Button variant="quiet" onPress={() => draft.go(isJson ? firstStep : 'json')} aria-pressed={isJson}>
                {isJson ? 'Edit as form' : 'Edit as JSON'}
              </Button>
              <SaveTemplate kind={kind} config={draft.config} intent={draft.intent} />
              <Button variant="quiet" onPress={() => onChoosing(true)}>
                Start from a template
              </Button>
            </>
          )}
          {isChoosing && draft.hasBegun && (
            <Button variant="quiet" onPress={() => onChoosing(false)}>
              Back to the draft
            </Button>
          )}
          <IconButton icon="close" label="Close and keep the draft" onPress={() => navigate(parent.path)} />
        </>
      }
    >
      {!isChoosing && name !== '' && (
        <Chip kind="plain" icon={null}>
          <span className="mono">{name}</span>
        </Chip>
      )}
    </ScreenBar>
  );
}
