// A CodeMirror JavaScript and TypeScript editor that follows the page theme and can mark an error line.
import { javascript } from '@codemirror/lang-javascript';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { setDiagnostics } from '@codemirror/lint';
import { tags } from '@lezer/highlight';
import { basicSetup, EditorView } from 'codemirror';
import { useEffect, useRef } from 'react';

export interface ErrorMarker {
  /** The line to mark, from 1. Errors without a line are shown outside the editor. */
  readonly line?: number | undefined;
  readonly message: string;
}

interface CodeEditorProps {
  readonly label: string;
  /** Fills the rest of a flex column, with at least 20 unwrapped lines. Otherwise the height follows the text. */
  readonly isTall?: boolean;
  readonly text: string;
  readonly mark: ErrorMarker | undefined;
  readonly onChange: (text: string) => void;
}

const COLOURS = HighlightStyle.define([
  { tag: [tags.keyword, tags.operatorKeyword], color: 'var(--accent)' },
  { tag: [tags.string, tags.regexp, tags.special(tags.string)], color: 'var(--ok)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--warn)' },
  { tag: tags.comment, color: 'var(--ink-2)' },
]);

const EDITOR_THEME = EditorView.theme({
  '&': { backgroundColor: 'var(--panel)', color: 'var(--ink)', fontSize: '0.75rem', maxHeight: '17rem' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--font-mono)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--ink)', minHeight: '7rem' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '.cm-gutters': { backgroundColor: 'var(--panel)', color: 'var(--ink-2)', border: 'none' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'transparent' },
  '&.cm-focused .cm-activeLineGutter': { color: 'var(--ink)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground, .cm-selectionMatch':
    { backgroundColor: 'color-mix(in srgb, var(--accent) 25%, transparent)' },
  '&.cm-focused .cm-matchingBracket': { backgroundColor: 'var(--raised)' },
  '.cm-tooltip': { backgroundColor: 'var(--panel)', color: 'var(--ink)', border: '1px solid var(--line)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { backgroundColor: 'var(--raised)', color: 'var(--ink)' },
  '.cm-panels': { backgroundColor: 'var(--raised)', color: 'var(--ink)' },
});

const TALL = 'relative min-h-[23.25rem] flex-1 *:absolute! *:inset-0 *:max-h-none!';

export function CodeEditor({ label, isTall = false, text, mark, onChange }: CodeEditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(undefined);
  const isTyping = useRef(false);
  const change = useRef(onChange);
  change.current = onChange;

  // biome-ignore lint/correctness/useExhaustiveDependencies: `text` is only the initial content here
  useEffect(() => {
    const editor = new EditorView({
      doc: text,
      ...(container.current === null ? {} : { parent: container.current }),
      extensions: [
        syntaxHighlighting(COLOURS),
        basicSetup,
        javascript({ typescript: true }),
        isTall ? [] : EditorView.lineWrapping,
        EDITOR_THEME,
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of((update) => {
          if (!update.docChanged) return;
          isTyping.current =
            Math.abs(update.state.doc.lines - update.startState.doc.lines) <= 1 && update.view.hasFocus;
          change.current(update.state.doc.toString());
        }),
      ],
    });
    view.current = editor;

    const closeCompletions = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || !editor.hasFocus || editor.dom.querySelector('.cm-tooltip-autocomplete') === null)
        return;
      event.preventDefault();
      event.stopImmediatePropagation(); // keep the enclosing dialog open
      editor.contentDOM.blur(); // blurring closes the completion list
      editor.focus();
    };
    window.addEventListener('keydown', closeCompletions, { capture: true });
    return () => {
      window.removeEventListener('keydown', closeCompletions, { capture: true });
      editor.destroy();
    };
  }, [label]);

  useEffect(() => {
    const editor = view.current;
    const length = editor?.state.doc.length ?? 0;
    if (editor !== undefined && editor.state.doc.toString() !== text)
      editor.dispatch({ changes: { from: 0, to: length, insert: text } });
  }, [text]);

  useEffect(() => {
    const { state } = view.current ?? {};
    if (state === undefined) return;
    const line = mark?.line === undefined || mark.line > state.doc.lines ? undefined : state.doc.line(mark.line);
    const { from = 0, to = 0 } = line ?? {};
    const found = line === undefined ? [] : [{ from, to, severity: 'error' as const, message: mark?.message ?? '' }];
    view.current?.dispatch(setDiagnostics(state, found));

    // While the user types, the cursor must stay in view. A paste leaves it at the end of the file.
    if (line !== undefined && !(isTyping.current && view.current?.hasFocus))
      view.current?.dispatch({ effects: EditorView.scrollIntoView(from, { y: 'center' }) });
  }, [mark]);

  return (
    <div
      ref={container}
      translate="no"
      className={`overflow-hidden rounded-md border border-line focus-within:border-accent ${isTall ? TALL : ''}`}
    />
  );
}

/** What the user's code printed. Without lines it renders nothing. */
export function ConsoleOutput({ lines }: { readonly lines: readonly string[] }) {
  if (lines.length === 0) return null;

  return (
    <pre
      role="log"
      translate="no"
      aria-label="Console output"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
      tabIndex={0}
      className="max-h-20 shrink-0 overflow-y-auto rounded-md bg-raised p-2 text-xs wrap-anywhere whitespace-pre-wrap"
    >
      {lines.join('\n')}
    </pre>
  );
}
