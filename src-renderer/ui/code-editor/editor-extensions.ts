import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  closeCompletion,
  completionKeymap,
  completionStatus,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { json } from '@codemirror/lang-json';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, codeFolding, foldKeymap, indentOnInput, indentUnit } from '@codemirror/language';
import { highlightSelectionMatches, searchKeymap } from '@codemirror/search';
import { EditorState, Prec, type Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  type Command,
} from '@codemirror/view';
import type { CodeEditorProps, EditorLanguage } from './editor-text.ts';
import { editorTheme } from './editor-theme.ts';
import { replaceSelection } from './replace-selection.ts';

/**
 * Shortcuts that the editor must not handle, so that they reach the page. Ctrl+Enter should submit the form, but
 * CodeMirror would insert a line.
 */
const OF_PAGE = new Set(['Mod-Enter']);

/**
 * Handles Esc while completions are still loading. It cancels the loading, but still lets Esc reach the page, because
 * the user cannot see a completion list that Esc would close.
 */
const escapeUnseen: Command = (view) => {
  if (completionStatus(view.state) === 'pending') closeCompletion(view);
  return false;
};

/**
 * The extensions of every editor. Tab is left to the page, so that the focus is never trapped; Ctrl ] and Ctrl [
 * indent.
 */
export const baseExtensions: Extension = [
  lineNumbers(),
  highlightActiveLineGutter(),
  // Show control and text-direction characters as visible marks, because a malicious text can use them to mislead.
  highlightSpecialChars(),
  history(),
  replaceSelection,
  codeFolding(),
  drawSelection(),
  indentOnInput(),
  indentUnit.of('  '),
  EditorState.tabSize.of(2),
  // Split lines only at LF, so that a stray CR is preserved. In pasted text, convert all line ends to LF; `editedText`
  // restores CRLF if the original text uses it.
  EditorState.lineSeparator.of('\n'),
  EditorView.clipboardInputFilter.of((text) => text.replaceAll(/\r\n?/g, '\n')),
  bracketMatching(),
  closeBrackets(),
  highlightSelectionMatches(),
  Prec.highest(keymap.of([{ key: 'Escape', run: escapeUnseen }])),
  keymap.of([
    ...closeBracketsKeymap,
    ...defaultKeymap.filter(({ key }) => !OF_PAGE.has(key ?? '')),
    ...searchKeymap,
    ...historyKeymap,
    ...foldKeymap,
    ...completionKeymap,
  ]),
  editorTheme,
];

/** Returns the extension that highlights and indents a language. For plain text, returns line wrapping instead. */
export function languageOf(language: EditorLanguage): Extension {
  return language === 'json' ? json() : language === 'yaml' ? yaml() : EditorView.lineWrapping;
}

/**
 * Creates the autocompletion extension from the editor's `complete` prop. The list opens while typing, and with
 * Ctrl+Space.
 */
export function completionFrom(complete: () => CodeEditorProps['complete']): Extension {
  return autocompletion({
    override: [
      async (context) => {
        const { state, pos, explicit } = context;
        // Make CodeMirror abort a pending completion request, and start a new one, whenever the text changes. Otherwise
        // an empty result for the older text could arrive late and keep the completion list closed.
        context.addEventListener('abort', () => undefined, { onDocChange: true });
        const found = await complete()?.(state.doc.toString(), pos);
        if (!found || found.options.length === 0 || (!explicit && found.from === pos)) return null;
        return { from: found.from, options: found.options.map((option) => ({ ...option })) };
      },
    ],
  });
}
