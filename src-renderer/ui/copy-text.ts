/** Copies text to the clipboard. Returns `false` if the clipboard is not available or access is denied. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
