import { Button } from './Button.tsx';
import { showInFolder } from './save-file.ts';

/** Shows a saved file in the system's file manager. In a browser it is nothing. */
export function ShowInFolder({ path }: { path: string }) {
  const action = showInFolder(path);
  return (
    action && (
      <Button size="sm" icon="folder" onPress={action.run}>
        {action.label}
      </Button>
    )
  );
}
