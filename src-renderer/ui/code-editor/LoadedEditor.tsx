import { setDiagnostics } from '@codemirror/lint';
import { Annotation, Compartment, EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useEffectEvent, useMemo, useRef } from 'react';
import { baseExtensions, completionFrom, languageOf } from './editor-extensions.ts';
import { changeBetween, clampProblem, nestsTooDeep, type CodeEditorProps } from './editor-text.ts';
import { editedText } from './line-ends.ts';

/** Marks a change that came from the `value` prop, so that the editor does not report it through `onChange`. */
const fromOutside = Annotation.define<boolean>();

interface Editor {
  view: EditorView;
  /**
   * The settings that can be reconfigured while the user types. The view stays the same, with its focus, caret and
   * history.
   */
  changing: { readOnly: Compartment; language: Compartment; label: Compartment };
}

const labelled = (label: string) =>
  EditorView.contentAttributes.of({ 'aria-label': label, 'aria-multiline': 'true', tabindex: '0' });

/**
 * Renders CodeMirror in a shadow root. In a shadow root, CodeMirror uses adopted style sheets. Elsewhere it would use
 * inline styles, which the Content Security Policy forbids.
 */
export function LoadedEditor({
  label,
  value,
  onChange,
  readOnly = false,
  language = 'text',
  problems,
  complete,
  goTo,
}: CodeEditorProps) {
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor>(null);
  /** The texts that were reported through `onChange`, and that the caller has not passed back as `value` yet. */
  const pendingTexts = useRef<string[]>([]);
  const edited = useMemo(() => editedText(value), [value]);
  const reported = useEffectEvent((inner: string) => onChange?.(edited.outer(inner)));
  const completing = useEffectEvent(() => complete);
  const isReadOnly = readOnly || !onChange;
  const marked = useMemo(() => (nestsTooDeep(value) ? 'text' : language), [value, language]);
  const first = useEffectEvent(() => ({ inner: edited.inner, isReadOnly, marked, label }));

  useEffect(() => {
    const element = host.current;
    if (!element) return;
    const root = element.shadowRoot ?? element.attachShadow({ mode: 'open', delegatesFocus: true });
    const changing = { readOnly: new Compartment(), language: new Compartment(), label: new Compartment() };
    const start = first();
    const view = new EditorView({
      root,
      parent: root,
      state: EditorState.create({
        doc: start.inner,
        extensions: [
          baseExtensions,
          changing.language.of(languageOf(start.marked)),
          completionFrom(() => completing()),
          changing.readOnly.of(EditorState.readOnly.of(start.isReadOnly)),
          changing.label.of(labelled(start.label)),
          EditorView.updateListener.of((update) => {
            if (!update.docChanged || update.transactions.some((transaction) => transaction.annotation(fromOutside)))
              return;
            const text = update.state.doc.toString();
            pendingTexts.current = [...pendingTexts.current.slice(-99), text];
            reported(text);
          }),
        ],
      }),
    });
    view.dom.style.height = '100%';
    // Make the element that hosts the shadow root a tab stop. A dialog's focus trap handles Tab itself, and cannot see
    // the elements inside a shadow root.
    element.tabIndex = 0;
    // The shadow root delegates the focus to its first focusable element, which is CodeMirror's scroll container. Pass
    // the focus on from there to the editable text.
    view.scrollDOM.addEventListener('focus', () => view.focus());
    editor.current = { view, changing };
    return () => {
      view.destroy();
      editor.current = null;
    };
  }, []);

  useEffect(() => {
    // Ignore a `value` that only echoes an earlier `onChange`. During fast typing the echo can arrive after the next
    // keystroke, and applying it would undo that keystroke.
    const own = pendingTexts.current.lastIndexOf(edited.inner);
    pendingTexts.current = own < 0 ? [] : pendingTexts.current.slice(own + 1);
    if (own >= 0) return;
    const { view } = editor.current ?? {};
    const before = view?.state.doc.toString();
    if (!view || before === undefined || before === edited.inner) return;
    view.dispatch({ changes: changeBetween(before, edited.inner), annotations: fromOutside.of(true) });
  }, [edited]);

  useEffect(() => {
    const { view, changing } = editor.current ?? {};
    if (!view || !changing) return;
    const { readOnly: editable, language: shown, label: name } = changing;
    view.dispatch({
      effects: [
        editable.reconfigure(EditorState.readOnly.of(isReadOnly)),
        shown.reconfigure(languageOf(marked)),
        name.reconfigure(labelled(label)),
      ],
    });
  }, [isReadOnly, label, marked]);

  useEffect(() => {
    const view = editor.current?.view;
    if (!view) return;
    const length = view.state.doc.length;
    const marks = (problems ?? []).map((problem) =>
      clampProblem({ ...problem, from: edited.positionOf(problem.from), to: edited.positionOf(problem.to) }, length),
    );
    view.dispatch(
      setDiagnostics(
        view.state,
        marks.map(({ from, to, severity, text }) => ({ from, to, severity, message: text })),
      ),
    );
  }, [problems, edited]);

  const positionOf = useEffectEvent((at: number) => edited.positionOf(at));
  useEffect(() => {
    const view = editor.current?.view;
    if (!view || !goTo) return;
    const at = Math.min(positionOf(goTo.at), view.state.doc.length);
    view.dispatch({ selection: { anchor: at }, effects: EditorView.scrollIntoView(at, { y: 'center' }) });
    view.focus();
  }, [goTo]);

  return (
    <div
      ref={host}
      role="presentation"
      data-typing
      onKeyDown={(event) => {
        // If Esc closed the editor's completions or search, keep it from also closing the surrounding dialog.
        if (event.key === 'Escape' && event.defaultPrevented) event.stopPropagation();
      }}
    />
  );
}
