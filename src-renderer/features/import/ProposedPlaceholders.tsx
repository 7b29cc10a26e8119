import type { PlaceholderProposal } from '#features/import/model/merge/placeholders.ts';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { count } from '#renderer/ui/figures.ts';

interface ProposedPlaceholdersProps {
  proposals: readonly PlaceholderProposal[];
  /** The keys of the proposals that the user accepts. */
  taken: ReadonlySet<string>;
  onChange: (taken: ReadonlySet<string>) => void;
}

/** Lists the subject tokens that look like values, such as ids, and proposes a placeholder for each group of them. */
export function ProposedPlaceholders({ proposals, taken, onChange }: ProposedPlaceholdersProps) {
  return (
    <section aria-label="Proposed placeholders" className="stack">
      <h3 className="fs-13">Proposed placeholders</h3>
      {proposals.map(({ key, values, distinct, placeholder }) => (
        <Checkbox
          key={key}
          isOn={taken.has(key)}
          onChange={(isOn) => onChange(new Set([...taken, key].filter((item) => isOn || item !== key)))}
        >
          <span>
            <span className="mono">{values.slice(0, 2).join(', ')}</span>
            {distinct > 2 && ` and ${count(distinct - 2)} more`} become{' '}
            <span className="mono text-accent">{`{${placeholder.name}}`}</span>
          </span>
        </Checkbox>
      ))}
    </section>
  );
}
