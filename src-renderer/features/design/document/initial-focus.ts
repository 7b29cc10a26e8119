let isRequested = false;

/** Lets the next canvas that opens take the focus, so that its keys work at once. */
export function requestCanvasFocus(): void {
  isRequested = true;
}

/** Returns whether `requestCanvasFocus` was called, and clears that request. A canvas calls it when it opens. */
export function takeFocusRequest(): boolean {
  const was = isRequested;
  isRequested = false;
  return was;
}
