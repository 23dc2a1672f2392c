/** Consecutive lines of an email that are all quoted, or all not. */
export interface Block {
  quoted: boolean
  text: string
}

/** Outlook quotes without marks: everything from one of these lines on is the earlier email. */
const ORIGINAL = /^\s{0,8}-{2,9} ?(Original Message|Ursprüngliche Nachricht) ?-{2,9}\s{0,8}$/i

/** Beyond this, the rest is one block, which keeps the page responsive. */
const MOST_BLOCKS = 500
const MOST_LINKS = 200

/** Splits plain text into the sender's own words and quotations, which lose one level of marks. */
export function blocksOf(text: string): Block[] {
  const runs: { quoted: boolean; lines: string[] }[] = []
  let isOriginal = false
  for (const line of text.split(/\r?\n/)) {
    isOriginal ||= ORIGINAL.test(line)
    const last = runs.at(-1)
    const marked = runs.length < MOST_BLOCKS && line.startsWith('>')
    const quoted = runs.length < MOST_BLOCKS && (marked || isOriginal || (!line.trim() && !!last?.quoted))
    const content = marked && !isOriginal ? line.replace(/^> ?/, '') : line
    if (last?.quoted === quoted) last.lines.push(content)
    else runs.push({ quoted, lines: [content] })
  }
  return runs.map(({ quoted, lines }) => ({ quoted, text: lines.join('\n').replace(/^\n+/, '').trimEnd() })).filter((block) => block.text)
}

/** Whether a text is a web address that still works, which a masked one does not. */
export const isWebLink = (text: string): boolean => /^https?:\/\/./i.test(text) && !text.includes('•••')

/** Splits text into web addresses and what is between them. */
export function linksOf(text: string): { text: string; link: boolean }[] {
  const pieces = []
  let at = 0
  for (const match of [...text.matchAll(/https?:\/\/[^\s<>"]{1,2000}/gi)].slice(0, MOST_LINKS)) {
    const url = match[0].replace(match[0].includes('(') ? /(?<![.,;:!?'\]])[.,;:!?'\]]+$/ : /(?<![.,;:!?')\]])[.,;:!?')\]]+$/, '')
    if (!isWebLink(url)) continue
    pieces.push({ text: text.slice(at, match.index), link: false }, { text: url, link: true })
    at = match.index + url.length
  }
  return [...pieces, { text: text.slice(at), link: false }].filter((piece) => piece.text)
}
