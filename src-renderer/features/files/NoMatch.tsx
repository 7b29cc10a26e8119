import { Button } from '#renderer/ui/Button.tsx';

/** Shown in place of a list when nothing matches the filter of the screen. */
export function NoMatch({ kind, filter, onClear }: { kind: string; filter: string; onClear: () => void }) {
  const clear = () => {
    onClear();
    // This button disappears once the filter is cleared, so move the focus to the search field.
    document.querySelector<HTMLElement>('main input[type="search"]')?.focus();
  };
  return (
    <p className="padded">
      No {kind} contains “{filter}”.{' '}
      <Button size="sm" onPress={clear}>
        Show all
      </Button>
    </p>
  );
}
