// The desktop app gives its theme to this query.
const dark = matchMedia('(prefers-color-scheme: dark)');
const follow = () => (document.documentElement.dataset.theme = dark.matches ? 'dark' : 'light');
dark.addEventListener('change', follow);
follow();

// Its window has no toolbar, so it has Back and Forward only by the keys and the mouse.
if (location.protocol === 'jetlab:') {
  const go = (step) => step && history.go(step);
  addEventListener('keydown', ({ altKey, key }) => altKey && go({ ArrowLeft: -1, ArrowRight: 1 }[key]));
  addEventListener('mouseup', ({ button }) => go({ 3: -1, 4: 1 }[button]));
}
