/** Copies a text and says whether that worked. Without HTTPS a page has no clipboard, but it may still copy what is selected in `shown`. */
export async function copyText(text: string, shown: HTMLElement): Promise<boolean> {
  getSelection()?.selectAllChildren(shown)
  return (await navigator.clipboard?.writeText(text).then(() => true, () => false)) || document.execCommand('copy')
}
