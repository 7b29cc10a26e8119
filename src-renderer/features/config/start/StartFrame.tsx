import { useId, useRef, type ReactNode } from 'react';
import { cx } from '#renderer/ui/cx.ts';
import { useFirstFocus } from '#renderer/ui/use-first-focus.ts';
import styles from './StartFrame.module.css';

/** The page shown before a form, where the user chooses how to begin, for example from a template. */
export function StartFrame({ isBusy, children }: { isBusy: boolean; children: ReactNode }) {
  return (
    <div className={styles.page} aria-busy={isBusy}>
      {children}
    </div>
  );
}

interface StartSectionProps {
  title: string;
  lead?: string;
  /** Whether the section shows its choices as a row of buttons instead of as cards. */
  isRow?: boolean;
  children: ReactNode;
}

export function StartSection({ title, lead, isRow = false, children }: StartSectionProps) {
  const id = useId();
  return (
    <section aria-labelledby={id} className={styles.section}>
      <h2 id={id} className="fs-15 fw-semi">
        {title}
      </h2>
      {lead && <p className={styles.lead}>{lead}</p>}
      {isRow ? <div className={styles.row}>{children}</div> : children}
    </section>
  );
}

interface StartCardsProps {
  cards: readonly { id: string; title: string; text: string }[];
  onChoose: (id: string) => void;
  /** Whether the first card gets the focus when the page opens. Set it if no other control comes before the cards. */
  takesFocus?: boolean;
  isSmall?: boolean;
}

/** Shows the starting points for a form as cards, each with a short description. A click on a card opens the form. */
export function StartCards({ cards, onChoose, takesFocus = false, isSmall = false }: StartCardsProps) {
  const first = useRef<HTMLButtonElement>(null);
  useFirstFocus(first, takesFocus);
  return (
    <ul className={cx(styles.cards, isSmall && styles.small)}>
      {cards.map((card, index) => (
        <li key={card.id}>
          <button
            type="button"
            {...(index === 0 ? { ref: first } : {})}
            className={styles.card}
            onClick={() => onChoose(card.id)}
          >
            <b>{card.title}</b>
            <span>{card.text}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
