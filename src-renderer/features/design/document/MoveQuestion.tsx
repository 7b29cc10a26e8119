import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { count } from '#renderer/ui/figures.ts';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { dismissMove, useMoveQuestion } from './moves.ts';

const MAX_SHOWN = 8;

/** Asks before an edit of names that changes more than the names. */
export function MoveQuestion() {
  const question = useMoveQuestion((state) => state.question);
  if (question === null) return null;
  const { title, sideEffects } = question.move;
  return (
    <Dialog
      onClose={dismissMove}
      title={`${title}?`}
      footer={
        <Button size="lg" variant="primary" onPress={question.accept}>
          Change it anyway
        </Button>
      }
    >
      <p>This changes more than the names:</p>
      <ul className="stack">
        {sideEffects.slice(0, MAX_SHOWN).map((text) => (
          <li key={text}>
            <SafeText text={text} />
          </li>
        ))}
        {sideEffects.length > MAX_SHOWN && <li>And {count(sideEffects.length - MAX_SHOWN)} more.</li>}
      </ul>
    </Dialog>
  );
}
