import { w } from '../words'

/** Keys that do something together, one after the other or each alone. */
interface Shortcut {
  keys: string[]
  action: string
}

/** All keyboard shortcuts by where they work, in the order of the help. */
export function shortcuts(): { where: string; keys: Shortcut[] }[] {
  const k = w.settings.keys
  const on = (keys: string, action: string): Shortcut => ({ keys: keys.split(' '), action })
  return [
    {
      where: k.everywhere,
      keys: [
        on('?', k.help), on('/', k.search), on('t', k.theme), on('Ctrl Z', k.undo), on('g j', w.daily.goTo), on('g l', k.life), on('g m', k.map), on('g p', k.places), on('g t', k.trips), on('g y', k.years),
        on('g f', k.photos), on('g e', k.mail), on('g n', k.chats), on('g o', k.people), on('g v', k.vitals), on('g d', w.documents.goTo),
        on('g a', k.add), on('g s', k.settings), on('g h', k.health), on('g c', k.cache),
      ],
    },
    {
      where: k.ribbon,
      keys: [on('← →', k.day), on('↑ ↓', k.year), on('Home End', k.ends), on('Enter', k.open), on('Shift →', k.period), on('Esc', k.endPeriod)],
    },
    { where: w.pages.search, keys: [on('↑ ↓', w.search.selectKey), on('Enter', w.search.openKey)] },
    { where: w.pages.photos, keys: [on('x', w.photos.select), on('.', w.photos.mark), on('i', w.photos.info), on('l', w.photos.playMotion)] },
    { where: w.pages.chats, keys: [on('Home', w.chats.toFirst), on('End', w.chats.toLast), on('Esc', w.chats.back)] },
    { where: w.pages.documents, keys: [on('← →', w.documents.turnPage), on('+ −', k.zoom), on('Esc', w.close)] },
    { where: k.onDay, keys: [on('← →', k.otherDay)] },
    { where: w.pages.vitals, keys: [on('← →', k.otherPeriod)] },
    { where: k.onMap, keys: [on('← → ↑ ↓', k.pan), on('+ −', k.zoom), on('Enter', k.here)] },
  ]
}

/** Moves the focus from the link of a list's row to that of the next or previous row, on an arrow key. */
export function moveBetweenRows(e: KeyboardEvent): void {
  const row = (e.currentTarget as HTMLElement).parentElement
  const next = e.key === 'ArrowDown' ? row?.nextElementSibling : e.key === 'ArrowUp' ? row?.previousElementSibling : null
  if (!next) return
  e.preventDefault()
  next.querySelector('a')?.focus()
}

/** Whether a key press goes to a form field, so that it is not a shortcut. */
export const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
