import { announce } from '#renderer/ui/announcer.ts';
import { copyText } from '#renderer/ui/copy-text.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { MarkedCode } from '#renderer/ui/MarkedCode.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { TabBar, TabPanel, Tabs } from '#renderer/ui/Tabs.tsx';
import styles from './CodePanel.module.css';

export interface CodeTab {
  id: string;
  label: string;
  text: string;
  /** The lines that changed in the form's current step, counted from 0. */
  marked: ReadonlySet<number>;
}

interface CodePanelProps {
  label: string;
  tabs: readonly CodeTab[];
  /** How many tabs the tab bar shows. The other tabs are in a list at its end. */
  inBar: number;
  selected: string;
  onSelect: (id: string) => void;
}

/**
 * Shows the configuration as code, with a tab for each language. Lines that changed in the form's current step are
 * marked with a bar.
 */
export function CodePanel({ label, tabs, inBar, selected, onSelect }: CodePanelProps) {
  const current = tabs.find((tab) => tab.id === selected) ?? tabs[0];
  if (!current) return null;
  const rest = tabs.slice(inBar);
  const isInRest = rest.some((tab) => tab.id === current.id);
  const barred = isInRest ? [...tabs.slice(0, inBar), current] : tabs.slice(0, inBar);
  const copy = async () =>
    announce((await copyText(current.text)) ? `Copied ${current.label}` : 'The clipboard is not available.');
  return (
    <Tabs selected={current.id} onSelect={onSelect} className={styles.tabs}>
      <TabBar
        label={label}
        tabs={barred}
        className={styles.bar}
        end={
          <>
            <Select
              label="More languages"
              placeholder="More"
              size="sm"
              value={null}
              options={rest.filter((tab) => tab.id !== current.id).map(({ id, label: name }) => ({ id, label: name }))}
              onChange={onSelect}
            />
            <IconButton icon="copy" label={`Copy ${current.label}`} size="sm" onPress={() => void copy()} />
          </>
        }
      />
      {barred.map((tab) => (
        <TabPanel key={tab.id} id={tab.id} className={styles.panel}>
          <MarkedCode label={`${label}: ${tab.label}`} text={tab.text} marked={tab.marked} />
        </TabPanel>
      ))}
    </Tabs>
  );
}
