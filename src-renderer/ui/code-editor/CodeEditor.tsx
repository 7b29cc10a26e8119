import type { CSSProperties } from 'react';
import { lazyPart, WhenLoaded } from '../lazy-part.tsx';
import styles from './CodeEditor.module.css';
import type { CodeEditorProps } from './editor-text.ts';

const LINE_PX = 19;
const PADDING_PX = 16;

const LoadedEditor = lazyPart(async () => (await import('./LoadedEditor.tsx')).LoadedEditor);

/**
 * A code editor based on CodeMirror, which is loaded when an editor is first shown. Tab moves the focus out of the
 * editor; Ctrl+F searches.
 */
export function CodeEditor(props: CodeEditorProps) {
  const { lines } = props;
  const height: CSSProperties = lines === undefined ? {} : { flex: 'none', height: lines * LINE_PX + PADDING_PX };
  return (
    <div className={styles.frame} style={height}>
      <WhenLoaded
        fallback={
          <pre className={styles.waiting} data-loading>
            {props.value.slice(0, 20_000)}
          </pre>
        }
      >
        <LoadedEditor {...props} />
      </WhenLoaded>
    </div>
  );
}
