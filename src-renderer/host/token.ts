const KEY = 'jetlab.token';

/**
 * Returns the credential with which this window connects: the host's token, or a one-time pass. On the first load it
 * comes from the URL fragment, and later from the tab's session storage. The fragment is removed from the address bar,
 * so that a copied URL or a screenshot does not reveal it.
 */
export function takeToken(): string | null {
  const given = new URLSearchParams(location.hash.slice(1));
  const token = given.get('token');
  const pass = given.get('pass');
  if (token) keepToken(token);
  if (token ?? pass) history.replaceState(history.state, '', location.pathname + location.search);
  return token ?? pass ?? sessionStorage.getItem(KEY);
}

/** Saves the token for the next load of this tab. */
export function keepToken(token: string): void {
  sessionStorage.setItem(KEY, token);
}
