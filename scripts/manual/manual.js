// The desktop app gives its theme to this query.
const dark = matchMedia('(prefers-color-scheme: dark)');
const follow = () => (document.documentElement.dataset.theme = dark.matches ? 'dark' : 'light');
dark.addEventListener('change', follow);
follow();

// Its window has no toolbar, so the page itself gives it Back, Forward and Find.
if (location.protocol === 'jetlab:') {
  const go = (step) => step && history.go(step);
  addEventListener('keydown', ({ altKey, key }) => altKey && go({ ArrowLeft: -1, ArrowRight: 1 }[key]));
  addEventListener('mouseup', ({ button }) => go({ 3: -1, 4: 1 }[button]));
  addEventListener('DOMContentLoaded', offerFind);
}

function offerFind() {
  const search = document.querySelector('search');
  const [field, result] = [search.querySelector('input'), search.querySelector('output')];
  let matches = [];
  let current = 0;
  const show = (index) => {
    current = (index + matches.length) % matches.length;
    const match = matches[current];
    CSS.highlights.set('match', new Highlight(...matches));
    CSS.highlights.set('current-match', match ? new Highlight(match) : new Highlight());
    result.value = match ? `${current + 1} of ${matches.length}` : field.value && 'Not on this page';
    if (!match) return;
    const { top, bottom } = match.getBoundingClientRect();
    if (top < search.getBoundingClientRect().bottom * 2 || bottom > innerHeight) scrollBy(0, top - innerHeight / 2);
  };
  search.hidden = false;
  field.addEventListener('input', () => {
    matches = field.value === '' ? [] : rangesOf(field.value);
    show(0);
  });
  field.addEventListener('keydown', ({ key, shiftKey }) => key === 'Enter' && show(current + (shiftKey ? -1 : 1)));
  addEventListener('keydown', ({ ctrlKey, metaKey, key }) => {
    if (!(ctrlKey || metaKey) || key.toLowerCase() !== 'f') return;
    field.focus();
    field.select();
  });
}

/** Each place of these words on the page, also across a line break or the edge of a link or of code. */
function rangesOf(words) {
  const main = document.querySelector('main');
  const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  const texts = [];
  for (let start = 0; walker.nextNode(); start += walker.currentNode.length)
    texts.push({ node: walker.currentNode, start });
  const pointAt = (offset) => {
    const { node, start } = texts.findLast((text) => text.start <= offset);
    return [node, offset - start];
  };
  const pattern = new RegExp(words.split(/\s+/).map(RegExp.escape).join('\\s+'), 'gi');
  return Array.from(main.textContent.matchAll(pattern), ({ 0: found, index }) => {
    const range = new Range();
    range.setStart(...pointAt(index));
    range.setEnd(...pointAt(index + found.length));
    return range;
  });
}
