import type { Snippet } from '#features/codegen/model/connection-snippets.ts';
import { useSampleLanguage } from '#renderer/state/first-steps.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { TabBar, TabPanel, Tabs } from '#renderer/ui/Tabs.tsx';
import styles from './Snippets.module.css';

interface SnippetsProps {
  snippets: readonly Snippet[];
}

/** Shows sample programs that connect to the lab, with a tab for each language. */
export function Snippets({ snippets }: SnippetsProps) {
  const [language, setLanguage] = useSampleLanguage();
  return (
    <Tabs selected={language} onSelect={setLanguage} className={styles.tabs}>
      <TabBar label="Language" tabs={snippets.map((snippet) => ({ id: snippet.language, label: snippet.language }))} />
      {snippets.map((snippet) => (
        <TabPanel key={snippet.language} id={snippet.language}>
          <Code label={`${snippet.language} program, ${snippet.fileName}`} text={snippet.code} wrap />
        </TabPanel>
      ))}
    </Tabs>
  );
}
