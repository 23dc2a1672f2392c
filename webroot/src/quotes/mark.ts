import { findPassage } from '../logic/passage'

/** Unfolds the marked passage and scrolls to it, once its viewer has set its own position. */
export function reveal(mark: HTMLElement): void {
  mark.closest('details')?.setAttribute('open', '')
  requestAnimationFrame(() => requestAnimationFrame(() => mark.scrollIntoView({ block: 'center' })))
}

/** Marks a passage in the document of an HTML email, and says whether it is there. */
export function markInDocument(page: Document, passage: string): boolean {
  const walker = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT)
  const nodes: Text[] = []
  while (walker.nextNode()) if (!walker.currentNode.parentElement?.closest('style')) nodes.push(walker.currentNode as Text)
  const span = findPassage(nodes.map((node) => node.data).join(''), passage)
  if (!span) return false
  const marks: HTMLElement[] = []
  let offset = 0
  for (const node of nodes) {
    const [start, end] = [Math.max(0, span[0] - offset), Math.min(node.length, span[1] - offset)]
    offset += node.length
    if (start >= end || !node.data.slice(start, end).trim()) continue
    const [range, mark] = [page.createRange(), page.createElement('mark')]
    range.setStart(node, start)
    range.setEnd(node, end)
    range.surroundContents(mark)
    marks.push(mark)
  }
  if (marks[0]) reveal(marks[0])
  return true
}
