import { useId, useState, type KeyboardEvent } from 'react';
import { allOffers, isApple, useActionTools, type Offer } from '#renderer/actions/index.ts';
import { searchAllOffers } from '#renderer/features/message/index.ts';
import { useTopic } from '#renderer/host/use-topic.ts';
import { useView } from '#renderer/state/view.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { copyText } from '#renderer/ui/copy-text.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Kbd, Keys } from '#renderer/ui/Kbd.tsx';
import { useHold } from '#renderer/ui/use-hold.ts';
import { parseQuery, searchOffers } from './palette-results.ts';
import styles from './Palette.module.css';
import { PaletteRow } from './PaletteRow.tsx';
import { sequenceOffers } from './sequence-offers.ts';

const FOR_CONSUMERS = /\b(?:consumer|diagnose|why)\b|\//i;

interface PaletteBodyProps {
  onClose: () => void;
}

/** A combobox with a list: typing filters, arrow keys choose, Enter runs. Destructive actions need Enter to be held. */
export function PaletteBody({ onClose }: PaletteBodyProps) {
  const tools = useActionTools();
  const [typed, setTyped] = useState(useView.getState().paletteText);
  const [chosenKey, setChosenKey] = useState<string | null>(null);
  const listId = useId();

  const query = parseQuery(typed);
  // On other servers, the host lists the consumers only while somebody subscribes to them.
  useTopic(FOR_CONSUMERS.test(query.text) ? 'consumer.list' : null, { stream: null });
  const matches =
    query.scope === 'sequence' ? sequenceOffers(query.text, tools.world) : searchOffers(allOffers(tools.world), query);
  const searches = query.scope === 'all' ? searchAllOffers(query.text, tools.world) : [];
  const groups = [...matches, ...searches.map((offer) => ({ heading: 'Messages', results: [{ offer, ranges: [] }] }))];
  const flat = groups.flatMap((group) => group.results.map((result) => result.offer));
  const chosen = flat.find((offer) => offer.key === chosenKey) ?? flat[0];

  const run = async (offer: Offer) => {
    onClose();
    await offer.run(tools).catch(() => {});
  };
  const [pressed, setPressed] = useState<Offer | null>(null);
  const hold = useHold(() => (pressed ? run(pressed) : undefined), false);

  const move = (step: number) => {
    const index = chosen ? flat.indexOf(chosen) : -1;
    const next = flat.at((index + step + flat.length) % flat.length);
    if (!next) return;
    setChosenKey(next.key);
    document.getElementById(optionId(listId, next))?.scrollIntoView({ block: 'nearest' });
  };
  const copyCli = async () => {
    if (!chosen?.cli) return;
    announce((await copyText(chosen.cli)) ? `Copied ${chosen.cli}` : 'The clipboard is not available.');
  };

  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    const { selectionStart, selectionEnd } = event.currentTarget;
    if (event.key === 'ArrowDown') move(1);
    else if (event.key === 'ArrowUp') move(-1);
    else if (event.key === 'Enter' && chosen?.kind === 'hold') {
      setPressed(chosen);
      hold.handlers.onKeyDown(event);
    } else if (event.key === 'Enter') {
      if (chosen && !event.repeat) void run(chosen);
    } else if (event.key === 'c' && (isApple ? event.metaKey : event.ctrlKey) && selectionStart === selectionEnd)
      void copyCli();
    else return;
    event.preventDefault();
  };

  return (
    <>
      <div className={styles.field}>
        <Icon name="search" />
        <input
          // Focus the input at once, because the user opens the palette to type into it.
          autoFocus
          role="combobox"
          aria-label="Search or run a command"
          aria-expanded={flat.length > 0}
          aria-controls={listId}
          aria-autocomplete="list"
          aria-activedescendant={chosen ? optionId(listId, chosen) : undefined}
          autoComplete="off"
          spellCheck={false}
          placeholder="Search or run a command"
          value={typed}
          onChange={(event) => {
            setTyped(event.target.value);
            setChosenKey(null);
          }}
          onKeyDown={onKeyDown}
          onKeyUp={(event) => {
            if (event.key === 'Enter') hold.handlers.onKeyUp(event);
          }}
          onBlur={hold.handlers.onBlur}
        />
        <Kbd>Esc</Kbd>
      </div>
      <div id={listId} role="listbox" aria-label="Results" className={styles.list}>
        {groups.map((group) => (
          <div key={group.heading} role="group" aria-label={group.heading}>
            <div className={styles.heading} aria-hidden="true">
              {group.heading}
            </div>
            {group.results.map(({ offer, ranges }) => (
              <PaletteRow
                key={offer.key}
                id={optionId(listId, offer)}
                offer={offer}
                ranges={ranges}
                isChosen={offer === chosen}
                holdState={pressed?.key === offer.key ? hold.state : 'rest'}
                onPoint={() => setChosenKey(offer.key)}
                onRun={() => void run(offer)}
                holdHandlers={{
                  ...hold.handlers,
                  onPointerDown: (event) => {
                    setPressed(offer);
                    hold.handlers.onPointerDown(event);
                  },
                }}
              />
            ))}
          </div>
        ))}
      </div>
      {flat.length === 0 && (
        <p className={styles.nothing} role="status">
          {query.scope === 'sequence'
            ? 'Type the sequence number of a stored message.'
            : 'No action, screen or event matches.'}
        </p>
      )}
      <footer className={styles.foot}>
        <span>
          <Keys keys="↑ ↓" /> choose
        </span>
        <span>
          <Kbd>Enter</Kbd> run
        </span>
        {chosen?.cli && (
          <span title={chosen.cli}>
            <Keys keys={isApple ? '⌘ C' : 'Ctrl C'} /> copy as CLI
          </span>
        )}
        <span className={styles.prefixes}>&gt; command&ensp;# seq&ensp;@ node</span>
      </footer>
    </>
  );
}

function optionId(listId: string, offer: Offer): string {
  return `${listId}-${offer.key.replaceAll(/[^\w-]/g, '_')}`;
}
