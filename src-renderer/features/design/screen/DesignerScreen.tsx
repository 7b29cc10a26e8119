import { partsOf, usePath } from '#renderer/state/route.ts';
import { isSlotFilled, Slot } from '#renderer/state/slots.tsx';
import { routeOf, RUNNING_PATH } from '../designer-path.ts';
import { DesignList } from '../document/DesignList.tsx';
import { DesignEditor } from './DesignEditor.tsx';

/**
 * The Designer screen. It shows the list of designs, one open design, or the tabs about the subjects on the running
 * servers.
 */
export function DesignerScreen() {
  const path = usePath();
  const parts = partsOf(path);
  if (path === RUNNING_PATH) return <Slot name="designer.running" />;
  if (parts[0] === 'namespace') return <Slot name="designer.namespace" />;
  const route = routeOf(parts);
  const content =
    route.at === 'list' ? <DesignList /> : <DesignEditor key={route.id} id={route.id} view={route.view} />;
  return isSlotFilled('designer.frame') ? <Slot name="designer.frame">{content}</Slot> : content;
}
