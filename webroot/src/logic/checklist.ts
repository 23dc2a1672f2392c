/** A part of a note: plain text, or the consecutive items of a checklist. */
export type NoteBlock = string | { text: string; isDone: boolean }[]

const ITEM = /^\s*(?:[-*] )?\[([ xX])\](?: (.*))?$/

/** Splits a text at its checklists, whose items importers write as lines that begin with `[x]` or `[ ]`. */
export function splitChecklists(text: string): NoteBlock[] {
  const blocks: NoteBlock[] = []
  for (const line of text.split(/\r?\n/)) {
    const [, mark, rest = ''] = ITEM.exec(line) ?? []
    const last = blocks.at(-1)
    if (mark) {
      const item = { text: rest, isDone: mark !== ' ' }
      if (Array.isArray(last)) last.push(item)
      else blocks.push([item])
    } else if (typeof last === 'string') blocks[blocks.length - 1] = `${last}\n${line}`
    else blocks.push(line)
  }
  return blocks
}

/** A text for one line, in which the items of a checklist are separated by commas. */
export const flattenChecklists = (text: string): string =>
  splitChecklists(text).map((block) => (typeof block === 'string' ? block : block.map((item) => item.text).join(', '))).join(' ')
