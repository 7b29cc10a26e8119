import { Component, type ErrorInfo, type ReactNode } from 'react';
import { leavePage } from '#renderer/state/leave-page.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { copyText } from '#renderer/ui/copy-text.ts';
import { Note } from '#renderer/ui/Note.tsx';
import styles from './ErrorBoundary.module.css';

interface ErrorBoundaryProps {
  /** The name of the wrapped content for the error message, such as "The Streams screen". */
  what: string;
  /** When this value changes, for example on navigation, the error is cleared and the children are rendered again. */
  resetKey?: string;
  children: ReactNode;
}

interface ErrorBoundaryState {
  error: Error | null;
  resetKey: string | undefined;
}

/** Matches the errors that Chromium, Firefox, Safari and Vite raise when a file of the build is missing. */
const NOT_LOADED = /dynamically imported module|Importing a module script failed|Unable to preload CSS/;

/** Catches an error in one screen, so that the rest of the window keeps working. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { error: null, resetKey: undefined };

  static getDerivedStateFromError(error: Error): Partial<ErrorBoundaryState> {
    return { error };
  }

  static getDerivedStateFromProps(props: ErrorBoundaryProps, state: ErrorBoundaryState): Partial<ErrorBoundaryState> {
    return props.resetKey === state.resetKey ? {} : { error: null, resetKey: props.resetKey };
  }

  override componentDidCatch(error: Error, info: ErrorInfo): void {
    console.error(error, info.componentStack);
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (!error) return this.props.children;
    if (NOT_LOADED.test(error.message)) return <NotLoaded what={this.props.what} />;
    return (
      <div className={styles.place}>
        <Note
          kind="down"
          role="alert"
          title={`${this.props.what} cannot be shown: ${error.message}`}
          actions={
            <>
              <Button size="sm" onPress={() => this.setState({ error: null })}>
                Try again
              </Button>
              <Button size="sm" variant="quiet" onPress={() => void copyText(error.stack ?? error.message)}>
                Copy the details
              </Button>
            </>
          }
        >
          This is an error in Jetlab. The cluster is not affected.
        </Note>
      </div>
    );
  }
}

/**
 * Shown if a screen's code could not be loaded. Offers to reload the page, because browsers do not retry a failed
 * import.
 */
function NotLoaded({ what }: { what: string }) {
  return (
    <div className={styles.place}>
      <Note
        kind="down"
        role="alert"
        title={`${what} could not be loaded`}
        actions={
          <Button size="sm" onPress={() => leavePage(() => location.reload())}>
            Reload the window
          </Button>
        }
      >
        Jetlab was updated or stopped after this window opened.
      </Note>
    </div>
  );
}
